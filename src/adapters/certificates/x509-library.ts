// Loaded as one module, and only when a certificate is created. In a bundle, a dynamic import of a CommonJS package has
// no named exports, so the package itself is imported statically here.
import 'reflect-metadata' // @peculiar/x509 does not load without it
import { webcrypto } from 'node:crypto'
import * as x509 from '@peculiar/x509'

x509.cryptoProvider.set(webcrypto as unknown as Parameters<typeof x509.cryptoProvider.set>[0])

export { x509 }

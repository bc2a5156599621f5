// Loaded as one module, and only when a certificate is created. In a bundle, a dynamic import of a CommonJS package has
// no named exports, so the package itself is imported statically here.
import 'reflect-metadata' // @peculiar/x509 does not load without it
import * as x509 from '@peculiar/x509'

export { x509 }

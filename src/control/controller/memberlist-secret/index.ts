export { ensureSecret, SecretRestorer } from './secret.ts'

export { DhcpClients } from './clients.ts'

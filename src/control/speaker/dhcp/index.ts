export { DhcpClients, type DhcpClientsOptions } from './clients.ts'

export { composeLayer2, type Layer2SideOptions } from './compose.ts'
export type { Layer2Protocol } from './protocol.ts'

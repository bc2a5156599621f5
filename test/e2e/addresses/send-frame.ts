/** Sends one Ethernet frame from eth0 to another MAC than its own destination. Usage: send-frame.ts MAC FRAME_AS_HEX */
import { networkInterfaces } from 'node:os'
import { openRouterLink } from '../../../src/adapters/linux/sockets/router-link.ts'

const [mac = '', hex = ''] = process.argv.slice(2)
const link = openRouterLink(networkInterfaces().eth0!.find(({ scopeid }) => scopeid)!.scopeid!)
link.send(Buffer.from(mac.replaceAll(':', '') + hex.slice(12), 'hex'))
link.close()

/**
 * Downloads an endless page on one connection, and prints the number of bytes so far after each part.
 * Usage: download.ts URL
 */
import { get } from 'node:http'

let bytes = 0

get(process.argv[2]!, response =>
  response.on('data', part => {
    bytes += part.length
    console.log(bytes)
  }),
)

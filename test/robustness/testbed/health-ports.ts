/** Plays kube-proxy's health ports, which the lab lacks. Prints a line when they are open: health-ports.ts PORT … */
import { once } from 'node:events'
import { createServer } from 'node:http'

for (const port of process.argv.slice(2))
  await once(createServer((_, response) => response.end('{}')).listen(Number(port)), 'listening')
console.log('listening')

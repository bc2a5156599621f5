// Sends requests to the addresses in turn, and prints a line of JSON for each completed or failed one. It skips none,
// so that failures can be counted. Usage: client-process.ts INTERVAL_MS TIMEOUT_MS ADDRESS…
import { jsonLines, pace, sendRequest } from '../../src/lab/programs/requests.ts'

const [interval, timeout, ...addresses] = process.argv.slice(2)
const urls = addresses.map(address => new URL(`http://${address}/`))
const print = jsonLines()
let count = 0

pace(Number(interval), () => {
  const url = urls[count++ % urls.length]!
  sendRequest(url, Number(timeout), ({ sent, ended, error }) => print({ address: url.hostname, sent, ended, error }))
})

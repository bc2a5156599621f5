/**
 * Sends HTTP requests at a fixed interval, and prints a line of JSON for each completed or failed one.
 * Usage: probe.ts URL INTERVAL_MS TIMEOUT_MS
 */
import { jsonLines, pace, sendRequest } from './requests.ts'

/** Requests are skipped while this many are open. On a slow server they would queue up and time out like lost ones. */
const MAX_OPEN = 100

const [text = '', interval = '', timeout = ''] = process.argv.slice(2)
const url = new URL(text)
const print = jsonLines()
let open = 0

pace(Number(interval), () => {
  if (open >= MAX_OPEN) return
  open++
  sendRequest(url, Number(timeout), attempt => {
    open--
    print(attempt)
  })
})

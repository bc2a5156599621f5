/** Whether the page still shows the present. */

/** Times in milliseconds since 1970, by the browser's clock. */
export interface Contact {
  /** When `metallbctl ui` last sent a sign of life. */
  readonly heardAt: number
  /** When it last knew that it had all changes of the cluster. */
  readonly currentAt: number
}

export const NO_SERVER = 'metallbctl ui does not answer'

/** Data that is up to date is at most 3 s old, plus the time of two requests to the API server. */
const MAX_AGE_MS = 8000
/** A sign of life is due every second. */
const MAX_SILENCE_MS = 3000

/** Undefined while the page is up to date. `lost` is the error of a watch. */
export function whyStale(
  { heardAt, currentAt }: Contact,
  { isConnected, lost }: { readonly isConnected: boolean; readonly lost?: string },
  now: number,
): string | undefined {
  if (!isConnected) return 'the page has no connection to metallbctl ui'
  const isOld = now - currentAt > MAX_AGE_MS
  if (isOld && now - heardAt > MAX_SILENCE_MS) return NO_SERVER
  return lost ?? (isOld ? 'the API server does not answer' : undefined)
}

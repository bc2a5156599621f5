/** The command failed. The message says why. */
export class Failed extends Error {
  /** Further fields of the JSON output. */
  readonly details: object

  constructor(message: string, details: object = {}, options: ErrorOptions = {}) {
    super(message, options)
    this.details = details
  }
}

/** The path as users see it: the machines from the client to the Pod and back, and where packets end. */

export interface Route {
  readonly disposition: 'delivered' | 'lost' | 'unknown'
  readonly stops: readonly Stop[]
}

export interface Stop {
  readonly name: string
  /** `lost`: packets end in it or just before it. `unknown`: it was not tested, or is behind the loss. */
  readonly state: 'reached' | 'lost' | 'unknown'
}

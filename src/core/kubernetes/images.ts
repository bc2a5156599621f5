/**
 * What stands before `/controller` and `/speaker` in the files of a checkout. Nobody can register a name under .invalid
 * (RFC 2606), so a node that is given such a name pulls nothing.
 */
export const PLACEHOLDER_REGISTRY = 'placeholder.invalid/metallb-ts'

export { type FileObject, parseObjects } from './objects.ts'
export type { Part, Place } from './places.ts'
export { misreadLines, usable } from './usable.ts'

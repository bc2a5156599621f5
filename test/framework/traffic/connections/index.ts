/** What tests in the lab and on the real cluster need to see whether open connections survive. */
export { noneBreaks, openBehindRouter } from './checks.ts'
export { OpenConnections } from './open-connections.ts'
export { clientBehindRouter, type Repetition, repeatResolution } from './router.ts'
export { usePorts } from './used-ports.ts'

export { readCluster } from './read.ts'
export { tryPods } from './trial-pods.ts'

export { onlyEndpoints } from './endpoints.ts'
export { EndpointRemover } from './remover.ts'
export { NodeReporter } from './reporter.ts'

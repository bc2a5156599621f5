export { readLeaderLeaseMs } from './control-plane.ts'
export { deadNodeRoutes } from './dead-node-routes.ts'
export { type FailoverRow, type Forecast, forecastOf, forecastSummaryOf, NOT_COVERED } from './forecast.ts'
export { readSolePods, soleNodeOf } from './pods.ts'

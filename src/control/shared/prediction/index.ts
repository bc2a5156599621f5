export { addressesOf, familyOf, lostAddresses } from './lost-addresses.ts'
export { keptAddresses, type Prediction, predict } from './predict.ts'

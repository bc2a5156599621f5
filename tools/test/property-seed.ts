/**
 * Gives properties the same inputs in each run, so that a commit does not pass or fail by chance. FUZZ_SEED chooses
 * other inputs. The runner loads this before each test file.
 */
import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 1) })

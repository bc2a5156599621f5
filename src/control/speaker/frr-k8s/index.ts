export { FrrK8sDaemon } from './daemon.ts'
export { FormerConfiguration } from './former.ts'
export { FrrK8sReports, RELOAD_FAILED } from './reports.ts'
export { configurationName, FrrK8sSessions } from './sessions.ts'

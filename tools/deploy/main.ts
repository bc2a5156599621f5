/** `npm run deploy`: `metallbctl install`, with the images that this checkout builds. */
import { print, printError } from '../../src/adapters/system/terminal.ts'
import { commonFlagIn, helpOf, parseCommand, UsageError, usageOf } from '../../src/apps/cli/command.ts'
import { type Caller, runInstaller } from '../../src/apps/cli/install/command.ts'
import { INSTALL, optionsOf } from '../../src/apps/cli/install/flags.ts'
import { SUMMARIES } from '../../src/apps/cli/summaries.ts'
import { checkoutImages } from './images.ts'

const CALLER: Caller = {
  metallbctl: 'node bin/metallbctl.js',
  install: 'npm run deploy --',
  script: 'bin/metallbctl.js',
  ownImages: checkoutImages,
}

const withOwnName = (text: string) => text.replaceAll('metallbctl install', CALLER.install)

async function main(args: string[]): Promise<number> {
  if (commonFlagIn(args) === 'help') {
    print(withOwnName(helpOf(INSTALL, `builds the images, and ${SUMMARIES.install}`)))
    return 0
  }
  try {
    // npm takes the flags before `--` for its own, and would run this without them.
    for (const flag of ['dry-run', 'images', 'images-only', 'context', 'kubeconfig'])
      if (process.env[`npm_config_${flag.replace('-', '_')}`]) throw new UsageError(`write -- before --${flag}`)
    return await runInstaller(optionsOf(parseCommand(INSTALL, args), process.env.INIT_CWD ?? process.cwd()), CALLER)
  } catch (error) {
    const isUsage = error instanceof UsageError
    printError(`metallb: ${(error as Error).message}\n${isUsage ? `\n${withOwnName(usageOf(INSTALL))}` : ''}`)
    return isUsage ? 2 : 1
  }
}

process.exitCode = await main(process.argv.slice(2))

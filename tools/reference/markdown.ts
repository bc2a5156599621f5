export const code = (text: unknown) => `\`${text}\``

export function table(heading: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`
  return [heading, heading.map(() => '---'), ...rows].map(line).join('\n')
}

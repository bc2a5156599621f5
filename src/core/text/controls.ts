/** Control and format characters. With line feeds escaped too, a text stays in its line or table cell. */
const ALL_CONTROLS = /[\p{Cc}\p{Cf}]/gu

/**
 * Makes control characters visible, so that text from files and objects cannot move the cursor, clear the screen or
 * write to the clipboard. The notation is that of JSON, which stays valid. `controls` needs the flag `g`.
 */
export function escapeControls(text: string, controls: RegExp = ALL_CONTROLS): string {
  return text.replace(controls, character => character.split('').map(escapeCodeUnit).join(''))
}

function escapeCodeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
}

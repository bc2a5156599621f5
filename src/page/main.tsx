import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2'
import { render } from 'preact'
import { App } from './app.tsx'

// The font is part of the script, because the content security policy lets the page fetch none.
document.fonts.add(new FontFace('Inter', inter, { weight: '100 900' }))
render(<App />, document.getElementById('page')!)

import type { Theme } from 'vitepress'
import DefaultTheme from 'vitepress/theme'
import { MINI_SEARCH } from '../search.ts'
import './style.css'

export default {
  extends: DefaultTheme,
  enhanceApp({ siteData }) {
    // VitePress hands the functions of its configuration to the browser as text, without what they import.
    siteData.value.themeConfig.search.options.miniSearch = MINI_SEARCH
  },
} satisfies Theme

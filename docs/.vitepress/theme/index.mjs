/** VitePress's default theme, with diagrams, and with pictures that follow its dark mode switch. */
import { onContentUpdated, useData } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { watch } from 'vue';
import MermaidDiagram from './mermaid-diagram.vue';
import './site.css';

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('MermaidDiagram', MermaidDiagram);
  },
  setup() {
    const { isDark } = useData();
    const updatePictures = () => {
      for (const source of document.querySelectorAll('source[media*="dark"], source.for-dark')) {
        source.classList.add('for-dark');
        source.media = isDark.value ? 'all' : 'not all';
      }
    };
    onContentUpdated(updatePictures);
    watch(isDark, updatePictures);
  },
};

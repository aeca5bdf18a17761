/** Plugins that let VitePress render Markdown that was written for GitHub. */
import path from 'node:path';
import { urlOf } from './pages.mjs';

/** @import { MarkdownRenderer } from 'vitepress' */

/** @type {Record<string, string>} */
const LANGUAGES = { screen: 'text' };

/**
 * Points relative links to the site or the repository. Without a repository, a link to a source file becomes text.
 *
 * @param {MarkdownRenderer} md
 */
export function links(md) {
  md.core.ruler.push('links', ({ env, tokens }) => {
    const folder = env.relativePath === 'index.md' ? '.' : path.posix.dirname(`docs/${env.relativePath}`);
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const href = token.attrGet('href');
      if (href === null || href.startsWith('#') || URL.canParse(href)) continue;
      const [target, hash = ''] = href.split(/(?=#)/);
      const file = path.posix.join(folder, target);
      const url = urlOf(file);
      token.attrs = [url === undefined ? ['title', `${file} in the repository`] : ['href', url + hash]];
    }
  });
}

/**
 * Makes the README's image paths relative to docs/, where the home page includes it.
 *
 * @param {MarkdownRenderer} md
 */
export function homeImages(md) {
  md.core.ruler.before('block', 'home-images', (state) => {
    if (state.env.relativePath !== 'index.md') return;
    state.src = state.src.replaceAll(/(src="|srcset="|!\[[^\]]*\]\()docs\//g, '$1./');
  });
}

/**
 * Keeps Vue from reading `{{` as an expression, or a placeholder such as `<NAME>` as a component.
 *
 * @param {MarkdownRenderer} md
 */
export function literalText(md) {
  const { rules } = md.renderer;
  for (const type of ['text', 'code_inline']) {
    const render = ruleOf(md, type);
    rules[type] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  }
  rules.html_inline = (tokens, index) => tokens[index].content.replace(/^<(?=[A-Z])/, '&lt;');
}

/**
 * Draws Mermaid diagrams, and shows the file name that follows a code block's language.
 *
 * @param {MarkdownRenderer} md
 */
export function codeBlocks(md) {
  const render = ruleOf(md, 'fence');
  const { escapeHtml } = md.utils;
  md.renderer.rules.fence = (tokens, index, options, env, renderer) => {
    const token = tokens[index];
    // Highlighting is slow, and the search index only needs the words.
    if (env.isForSearch) return escapeHtml(token.content);
    const [language, file] = token.info.split(' ');
    if (language === 'mermaid') return `<MermaidDiagram source="${escapeHtml(token.content)}" />`;
    token.info = LANGUAGES[language] ?? language;
    const code = render(tokens, index, options, env, renderer);
    if (file === undefined) return code;
    return `<figure class="file"><figcaption>${escapeHtml(file)}</figcaption>${code}</figure>`;
  };
}

/**
 * @param {MarkdownRenderer} md
 * @param {string} type
 */
function ruleOf(md, type) {
  const rule = md.renderer.rules[type];
  if (rule === undefined) throw new Error(`VitePress has no rule that renders "${type}"`);
  return rule;
}

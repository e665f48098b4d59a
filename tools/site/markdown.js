// Makes VitePress read the pages as GitHub does, so that they need no syntax of their own for the site.
import path from 'node:path';
import { slug } from 'github-slugger';
import { addressOf, pages } from './repository.js';
import { sourceAddress } from './sources.js';

/** The HTML that a paragraph may contain. Anything else, such as the end of List<String>, is text. */
const HTML = /^<(!--|\/?(a|b|br|code|details|em|i|img|kbd|strong|sub|summary|sup)[\s/>])/;

/** Points a link to a page, or else to the copy of a source file. */
function resolveLink(link, page, allPages) {
    const [, target, anchor] = link.attrGet('href').match(/^([^#]*)(.*)$/);
    if (target === '' || /^([a-z]+:|\/\/)/.test(target)) {
        return;
    }
    const file = path.posix.join(path.posix.dirname(page), target).replace(/\/$/, '');
    if (allPages.includes(file)) {
        link.attrSet('href', addressOf(file) + anchor);
    } else {
        link.attrSet('href', sourceAddress(file) + anchor);
        // The router of VitePress leaves a link with a target to the browser.
        link.attrSet('target', '_self');
    }
}

function readLikeGitHub(md) {
    const allPages = pages();
    md.core.ruler.after('inline', 'github', ({ tokens, env }) => {
        for (const token of tokens.flatMap((block) => [block, ...(block.children ?? [])])) {
            if (token.type === 'link_open') {
                resolveLink(token, env.relativePath, allPages);
            } else if (token.type === 'html_inline' && !HTML.test(token.content)) {
                token.type = 'text';
            } else if (token.type === 'code_block') {
                // The theme has a style and a copy button only for fenced blocks.
                token.type = 'fence';
            }
        }
    });

    const fence = md.renderer.rules.fence;
    md.renderer.rules.fence = (tokens, index, ...rest) => tokens[index].info.trim() === 'mermaid'
        ? `<pre class="mermaid">${md.utils.escapeHtml(tokens[index].content)}</pre>`
        : fence(tokens, index, ...rest);

    // Without v-pre, Vue would evaluate {{ text }}.
    const render = md.renderer.render.bind(md.renderer);
    md.renderer.render = (...all) => `<div v-pre>${render(...all)}</div>`;
}

export const markdown = {
    anchor: { slugify: (heading) => slug(heading) },
    // This extension would take {text} at the end of a paragraph for an attribute.
    attrs: { disable: true },
    // The highlighter has no grammar for HOCON. That of HCL finds its comments, strings and blocks.
    languageAlias: { hocon: 'hcl' },
    config: readLikeGitHub,
};

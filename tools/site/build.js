// Builds the manual in the directory out. tools/scripts/site runs this in a copy of tools/site, and adds the Javadoc.
import { cpSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vitepress';
import { isDead, linksOf } from './links.js';
import { HOME, INDEX, ROOT, addressOf, pages, read } from './repository.js';
import { sidebar } from './sidebar.js';
import { writeSources } from './sources.js';

const OUT = 'out';

function copyPages() {
    cpSync(path.join(ROOT, 'docs'), 'pages/docs', { recursive: true });
    for (const page of pages()) {
        cpSync(path.join(ROOT, page), path.join('pages', page === HOME ? 'index.md' : page));
    }
    // Mermaid comes as a finished bundle. To bundle it again would take longer than all pages.
    cpSync('node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js', 'pages/public/mermaid.js');
}

function checkLinks(links) {
    const dead = links
        .filter((link) => link.address !== '/javadoc/index.html' && isDead(OUT, link))
        .map(({ page, address, anchor }) => `\n  ${page}: ${address}${anchor && '#'}${anchor}`);
    if (dead.length > 0) {
        throw new Error('These links lead to no page, no heading, and no text file that git tracks:' + dead.join(''));
    }
}

try {
    // VitePress would hide a mistake in the table behind a stack trace.
    sidebar(read(INDEX), pages());
    copyPages();
    await build('.', { outDir: OUT });
    const links = pages().flatMap((page) => linksOf(OUT, addressOf(page)).map((link) => ({ page, ...link })));
    writeSources(OUT, links.map((link) => link.address));
    checkLinks(links);
} catch (error) {
    console.error(`site: ${error.message}`);
    process.exit(1);
}

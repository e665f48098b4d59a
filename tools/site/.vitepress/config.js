import { markdown } from '../markdown.js';
import { INDEX, pages, read, version } from '../repository.js';
import { sidebar } from '../sidebar.js';

export default {
    title: 'Quorate',
    description: 'The manual of Quorate, an embeddable replicated state machine for Java',
    srcDir: 'pages',
    // build.js checks the links, with their anchors.
    ignoreDeadLinks: true,
    // Keeps browsers from asking for an icon.
    head: [['link', { rel: 'icon', href: 'data:,' }]],
    markdown,
    // The search index is one large file, which is loaded at the first search.
    vite: { build: { chunkSizeWarningLimit: 2000 } },
    themeConfig: {
        siteTitle: `Quorate ${version()}`,
        nav: [{ text: 'Javadoc', link: '/javadoc/index.html', target: '_self' }],
        sidebar: sidebar(read(INDEX), pages()),
        outline: [2, 3],
        search: { provider: 'local', options: { miniSearch: { searchOptions: { combineWith: 'AND' } } } },
    },
};

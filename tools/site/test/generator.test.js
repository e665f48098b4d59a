// Tests the parts of the generator with small inputs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMarkdownRenderer } from 'vitepress';
import { isDead } from '../links.js';
import { markdown } from '../markdown.js';
import { SITE } from '../repository.js';
import { sidebar } from '../sidebar.js';

const INDEX = `# All documents

| for | page | contents |
|---|---|---|
| users | [First](a.md) | see [this](c.md) |
| | [the \`second\`](b.md) | |
`;

const renderer = await createMarkdownRenderer('pages', markdown);
const render = (text) => renderer.render(text, { relativePath: 'docs/a.md' });

test('an empty cell continues a group of the sidebar', () => {
    const [group, ...others] = sidebar(INDEX, ['README.md', 'docs/README.md', 'docs/a.md', 'docs/b.md']);
    assert.deepEqual(others, []);
    assert.deepEqual(group.items, [
        { text: 'First', link: '/docs/a.html' },
        { text: 'The second', link: '/docs/b.html' },
    ]);
});

test('a link of the index can lead out of docs', () => {
    const [, group] = sidebar(`${INDEX}| all | [Changelog](../CHANGELOG.md) | |`, ['CHANGELOG.md', 'docs/a.md', 'docs/b.md']);
    assert.deepEqual(group.items, [{ text: 'Changelog', link: '/CHANGELOG.html' }]);
});

test('a page without a group, and a listed page that is missing, are refused by name', () => {
    assert.throws(() => sidebar(INDEX, ['docs/a.md', 'docs/b.md', 'docs/c.md']), /in no group.*: docs\/c\.md\./);
    assert.throws(() => sidebar(INDEX, ['docs/a.md']), /docs\/b\.md is no page/);
});

test('headings have the anchors of GitHub', () => {
    const html = render("## From 0.2.0 to 0.3.0\n## 1. A node's `main`\n## Limits\n## Limits");
    assert.deepEqual(
        [...html.matchAll(/<h2 id="([^"]*)"/g)].map((match) => match[1]),
        ['from-020-to-030', '1-a-nodes-main', 'limits', 'limits-1']);
});

test('text that looks like HTML or a template stays text', () => {
    assert.equal(
        render('A List<String>, Command<State, Result>, {{ x }} and ${X}'),
        '<div v-pre><p>A List&lt;String&gt;, Command&lt;State, Result&gt;, {{ x }} and ${X}</p>\n</div>');
});

test('a link is dead without its file or its heading', () => {
    assert.equal(isDead(SITE, { address: '/index.html', anchor: 'documents' }), false);
    assert.equal(isDead(SITE, { address: '/index.html', anchor: 'document' }), true);
    assert.equal(isDead(SITE, { address: '/missing.html', anchor: '' }), true);
});

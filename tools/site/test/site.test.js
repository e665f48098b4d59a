// Uses the finished site in Chromium, as a reader does.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { chromium } from 'playwright-core';
import { HOME, INDEX, SITE, addressOf, pages, read } from '../repository.js';
import { serve } from '../server.js';

const server = await serve(0);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-quic'] });
after(() => Promise.all([browser.close(), server.close()]));

/** Opens an address and runs the steps. Fails if a script throws, or if the page asks another server for anything. */
async function visit(address, steps) {
    const problems = [];
    const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
    page.on('pageerror', (error) => problems.push(`${page.url()}: ${error.message}`));
    await page.route((url) => url.origin !== server.url, (route) => {
        problems.push(`${page.url()} needs ${route.request().url()}`);
        return route.abort();
    });
    try {
        await page.goto(server.url + address);
        await steps(page);
    } finally {
        await page.close();
        assert.deepEqual(problems, []);
    }
}

/** Waits until the scripts of the manual have started. */
function started(page) {
    return page.waitForFunction(() => document.querySelector('#app').__vue_app__ !== undefined);
}

test('the sidebar leads to every page', () => visit('/', async (page) => {
    const links = await page.locator('.VPSidebar .items a').evaluateAll((all) => all.map((link) => link.pathname));
    assert.deepEqual(new Set(links), new Set(pages().filter((file) => file !== HOME && file !== INDEX).map(addressOf)));
}));

test('a page leads to the index, and the index to a page outside docs', () => visit('/docs/tutorial.html', async (page) => {
    await started(page);
    await page.getByRole('link', { name: 'All documents' }).click();
    await page.locator('main table').getByRole('link', { name: 'Changelog' }).click();
    await page.locator('h1#changelog').waitFor();
}));

test('every diagram is drawn', () => visit('/', async (page) => {
    const count = (file) => read(file).match(/^ *```mermaid$/gm)?.length ?? 0;
    const illustrated = pages().filter((file) => count(file) > 0);
    assert.notEqual(illustrated.length, 0);
    for (const file of illustrated) {
        await page.goto(server.url + addressOf(file));
        await page.locator('.mermaid > svg[aria-roledescription]').nth(count(file) - 1).waitFor();
        assert.equal(await page.locator('.mermaid > svg[aria-roledescription=error]').count(), 0, `errors in ${file}`);
    }
}));

test('the search finds a section', () => visit('/', async (page) => {
    await started(page);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.locator('#localsearch-input').fill('outcomes');
    await page.locator('.VPLocalSearchBox a[href="/docs/requests.html#outcomes"]').click();
    await page.locator('h2#outcomes').waitFor();
}));

test('a link to a source file shows its text', () => visit('/', async (page) => {
    await started(page);
    await page.getByRole('link', { name: 'Apache-2.0' }).click();
    await page.waitForURL('**/source/LICENSE.html');
    assert.equal((await page.locator('pre').textContent()).trim(), read('LICENSE').trim());
}));

test('the navigation leads to the Javadoc, and back', () => visit('/', async (page) => {
    await started(page);
    await page.locator('.VPNavBarMenu').getByRole('link', { name: 'Javadoc' }).click();
    await page.getByRole('link', { name: 'io.quorate.api', exact: true }).first().click();
    await page.getByRole('link', { name: 'StateMachine', exact: true }).first().waitFor();
    await page.getByRole('link', { name: 'Manual', exact: true }).click();
    await page.locator('.VPSidebar').waitFor();
}));

test('the search of the Javadoc finds a type', () => visit('/javadoc/index.html', async (page) => {
    await page.locator('#search-input:enabled').pressSequentially('StateMachine');
    await page.locator('.result-item').getByText('io.quorate.api.StateMachine', { exact: true }).click();
    await page.waitForURL('**/io/quorate/api/StateMachine.html');
}));

test('the Javadoc has the published packages, and no others', () => {
    const packages = readFileSync(`${SITE}/javadoc/element-list`, 'utf8').trim().split('\n');
    for (const name of ['api', 'spi', 'client', 'coordination', 'testkit', 'store.sqlite', 'spring', 'raft', 'cli']) {
        assert.ok(packages.includes(`io.quorate.${name}`), name);
    }
    assert.deepEqual(packages.filter((name) => /\.(internal|examples|benchmarks|browser|system)\b/.test(name)), []);
});

// Serves target/site to this machine only. Browsers refuse the scripts of the site if it is opened as files.
import { preview } from 'vite';
import { SITE } from './repository.js';

/** Listens on the port, or on the next free one. Returns the URL, and a function that stops the server. */
export async function serve(port) {
    const server = await preview({
        configFile: false,
        appType: 'mpa',
        build: { outDir: SITE },
        preview: { host: '127.0.0.1', port },
    });
    return { url: `http://127.0.0.1:${server.httpServer.address().port}`, close: () => server.close() };
}

// The option --view of tools/scripts/site.
import { serve } from './server.js';

const { url } = await serve(4173);
console.log(`site: open ${url}/ in a browser. Ctrl-C stops the server.`);

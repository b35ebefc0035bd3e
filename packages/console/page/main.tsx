import { render } from 'preact';
import { useEffect } from 'preact/hooks';
import { type Backend, Console, usePage } from './console.tsx';

/** URLs are relative, because the page's own path is the token. */
const backend: Backend = {
  async request(path, body) {
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(`api/${path}`, body === undefined ? {} : post).catch((cause: unknown) => {
      throw new Error('No connection to “wherry console”. If it was started again, open its new link.', { cause });
    });
    const answer = await response.json();
    if (!response.ok) {
      throw new Error(answer.message);
    }
    return answer;
  },
};

function DocumentTitle() {
  const { cluster } = usePage().view;
  useEffect(() => {
    document.title = `${cluster} · Wherry console`;
  }, [cluster]);
  return null;
}

render(<Console backend={backend} title="console" header={<DocumentTitle />} />, document.body);

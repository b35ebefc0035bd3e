import { describe, expect, it } from 'vitest';
import { startTestServer } from '../../testing/test-server.ts';

describe('plugins', () => {
  it('are enabled and disabled by name', async () => {
    await using api = await startTestServer({
      admission: { enable: ['ExtendedResourceToleration'], disable: ['ServiceAccount'] },
    });
    const container = { name: 'c', image: 'i', resources: { limits: { 'example.com/gpu': '1' } } };
    const made = await api.request('POST', '/api/v1/namespaces/default/pods', {
      body: { metadata: { name: 'p' }, spec: { containers: [container] } },
    });
    expect(made.json.spec?.['serviceAccountName']).toBeUndefined();
    expect(made.json.spec?.['tolerations']).toContainEqual({
      key: 'example.com/gpu',
      operator: 'Exists',
      effect: 'NoSchedule',
    });
  });

  it('are rejected if the name is unknown', async () => {
    await expect(startTestServer({ admission: { enable: ['Nonsense'] } })).rejects.toThrow(
      'admission-plugins plugin "Nonsense" is unknown',
    );
  });
});

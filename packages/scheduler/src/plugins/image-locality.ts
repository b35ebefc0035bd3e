// Upstream: pkg/scheduler/framework/plugins/imagelocality/image_locality.go.
import { allContainers } from '@wherry/api';
import type { ScorePlugin } from '../framework/plugin.ts';
import { SCORE_MAX } from '../framework/plugin.ts';
import { imageName } from '../framework/pod-info.ts';

const MIB = 1024 * 1024;
/** Below this total size, having the images gives no advantage. */
const SIZE_BYTES_MIN = 23 * MIB;
const CONTAINER_BYTES_MAX = 1000 * MIB;

/**
 * Prefers nodes that have the pod's images. Sizes are scaled by the fraction of nodes with the image, so that one node
 * does not attract all pods.
 */
export const imageLocality: ScorePlugin = {
  name: 'ImageLocality',
  prepare({ pod: { spec } }, { table }) {
    const ofVolumes = (spec?.volumes ?? []).flatMap(({ image }) => image?.reference ?? []);
    const wanted = [...allContainers(spec).map(({ image }) => image), ...ofVolumes].map(imageName);
    const known = wanted.flatMap((image) => table.images.get(image) ?? []);
    if (known.length === 0) {
      return undefined;
    }
    const totalNodes = table.order.length;
    const values = known.map(({ sizeBytes, rows }) => ({
      rows,
      value: Math.floor(sizeBytes * (rows.size / totalNodes)),
    }));
    const bytesMax = CONTAINER_BYTES_MAX * wanted.length;
    return {
      score(row) {
        let sum = 0;
        for (const { rows, value } of values) {
          if (rows.has(row)) {
            sum += value;
          }
        }
        const bounded = Math.min(Math.max(sum, SIZE_BYTES_MIN), bytesMax);
        return Math.floor((SCORE_MAX * (bounded - SIZE_BYTES_MIN)) / (bytesMax - SIZE_BYTES_MIN));
      },
    };
  },
};

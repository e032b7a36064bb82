package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Footprint;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HashIndexTest {
    @Test
    void findsWhatAMapFindsWhileItGrowsAndShrinks() {
        HashIndex index = new HashIndex();
        Map<Integer, Integer> expected = new HashMap<>();
        Random random = new Random(1);
        int[] hashes = random.ints(500).toArray();
        hashes[0] = 0;
        for (int i = 0; i < 40_000; i++) {
            int hash = hashes[random.nextInt(hashes.length)];
            boolean grows = i / 4000 % 2 == 0;

            assertThat(index.get(hash)).isEqualTo(expected.getOrDefault(hash, HashIndex.NONE));

            if (!expected.containsKey(hash) && grows) {
                index.add(hash, i);
                expected.put(hash, i);
            } else if (expected.containsKey(hash) && (!grows || random.nextInt(3) == 0)) {
                index.remove(hash);
                expected.remove(hash);
            }
        }
        assertThat(index.size()).isEqualTo(expected.size());
        assertThat(Footprint.of(index)).as("bytes when nearly all are removed").isLessThan(500);
    }
}

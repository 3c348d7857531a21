package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.contract.internal.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameListTest {
    private final NameList names = new NameList();

    @Test
    void keepsAndOrdersNamesLikeAListOfStrings() {
        SplittableRandom random = new SplittableRandom(Seeds.of(NameListTest.class));
        List<String> letters = List.of("a", "b", "\u00e9", "\uffee", "\ud83d\ude00");
        List<String> expected = new ArrayList<>();
        List<String> shared = List.of();
        for (int i = 0; i < 3_000; i++) {
            StringBuilder name = new StringBuilder(i == 2_000 ? "x".repeat(40_000) : "");
            random.ints(random.nextInt(30), 0, letters.size()).forEach(letter -> name.append(letters.get(letter)));
            expected.add(name.toString());
            assertThat(names.append(name.toString())).isEqualTo(i);
            shared = i == 1_500 ? names.share() : shared;

            int other = random.nextInt(i + 1);
            assertThat(Integer.signum(names.compare(i, other)))
                    .isEqualTo(Integer.signum(expected.get(i).compareTo(expected.get(other))));
        }

        assertThat(names).isEqualTo(expected);
        assertThat(shared).isEqualTo(expected.subList(0, 1_501));
    }

    @Test
    void namesWithOneHashCodeAreFoundWithoutComparingTheOthers() {
        NameIndex index = new NameIndex();
        List<String> colliding = IntStream.range(4_096, 8_192)
                .mapToObj(
                        bits -> Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB"))
                .toList();
        for (String name : colliding) {
            assertThat(index.find(name, names::get)).isEqualTo(NameIndex.ABSENT);
            names.append(name);
            index.add(name);
        }
        List<Integer> compared = new ArrayList<>();

        for (int i = 0; i < colliding.size(); i++) {
            int found = index.find(colliding.get(i), position -> {
                compared.add(position);
                return names.get(position);
            });
            assertThat(found).isEqualTo(i);
        }

        assertThat(compared).hasSizeLessThan(colliding.size() + 10);
    }
}

package io.tocsin.oncall;

import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Finds the person behind a name such as {@code Ann}, {@code ann@laptop} or {@code CORP\ann}. That proves nothing, so it grants no right. */
final class PersonNames {
    private PersonNames() {}

    /** The only one of some people whom a name fits; the name itself if it fits none or several. */
    static String meant(String name, Collection<String> people) {
        List<String> fitting = people.stream().filter(one -> fit(one, name)).toList();
        return fitting.size() == 1 ? fitting.get(0) : name;
    }

    /** Whether two names differ only in case, or by a host or domain. */
    static boolean fit(String one, String other) {
        return plain(one).equals(plain(other));
    }

    private static String plain(String name) {
        String user = name.substring(name.indexOf('\\') + 1);
        int at = user.indexOf('@');
        return Normalizer.normalize(at > 0 ? user.substring(0, at) : user, Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT);
    }
}

; made from d44fd3050361d2835055b0ee1b88ef9884b1dee7c43742e0bce0b5064fcf54d5
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @serve(i64 %0, i64 %1) nounwind {
  %3 = inttoptr i64 %0 to ptr
  %4 = shl i64 %1, 3
  %5 = add i64 %0, 64
  %6 = add i64 %4, %5
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %3, align 8
  %9 = load i64, ptr %7, align 8
  %10 = inttoptr i64 %8 to ptr
  %11 = tail call i64 %10(i64 %9, i64 1)
  %12 = add i64 %0, 16
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %108, label %16
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 40
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %0, 24
  %22 = inttoptr i64 %21 to ptr
  %23 = add i64 %0, 48
  %24 = inttoptr i64 %23 to ptr
  %25 = add i64 %0, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = inttoptr i64 %5 to ptr
  br label %28
28:
  %29 = load i64, ptr %18, align 8
  %30 = load i64, ptr %20, align 8
  %31 = sub i64 %29, %1
  %32 = icmp sgt i64 %31, 0
  %33 = icmp eq i64 %30, 0
  br i1 %33, label %108, label %34
34:
  %35 = icmp sgt i64 %30, 0
  %36 = xor i1 %32, %35
  br i1 %36, label %105, label %37
37:
  %38 = srem i64 %31, %30
  %39 = sub nsw i64 0, %38
  %40 = select i1 %32, i64 %38, i64 %39
  %41 = icmp sgt i64 %40, 0
  %42 = sdiv i64 %31, %30
  %43 = zext i1 %41 to i64
  %44 = add i64 %42, %43
  %45 = icmp sgt i64 %44, 0
  br i1 %45, label %46, label %105
46:
  %47 = phi i64 [ %49, %46 ], [ %44, %37 ]
  %48 = phi i64 [ %50, %46 ], [ %1, %37 ]
  %49 = add nsw i64 %47, -1
  %50 = add i64 %48, %30
  %51 = mul nsw i64 %48, 96
  %52 = load i64, ptr %22, align 8
  %53 = add nsw i64 %52, %51
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %53, 8
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add i64 %53, 16
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %53, 24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %53, 32
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %53, 40
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %53, 48
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = add i64 %53, 56
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %53, 64
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %53, 72
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %53, 80
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %53, 88
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = load i64, ptr %13, align 8
  %90 = inttoptr i64 %89 to ptr
  %91 = tail call i64 %90(i64 %55, i64 %58, i64 %61, i64 %64, i64 %67, i64 %70, i64 %73, i64 %76, i64 %79, i64 %82, i64 %85, i64 %88)
  store i64 %91, ptr %54, align 8
  %92 = icmp samesign ugt i64 %47, 1
  br i1 %92, label %46, label %105
93:
  %94 = load i64, ptr %26, align 8
  %95 = load i64, ptr %27, align 8
  %96 = inttoptr i64 %94 to ptr
  %97 = tail call i64 %96(i64 %95)
  br label %98
98:
  %99 = load i64, ptr %3, align 8
  %100 = load i64, ptr %7, align 8
  %101 = inttoptr i64 %99 to ptr
  %102 = tail call i64 %101(i64 %100, i64 1)
  %103 = load i64, ptr %13, align 8
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %108, label %28
105:
  %106 = atomicrmw add ptr %24, i64 -1 acq_rel, align 8
  %107 = icmp eq i64 %106, 1
  br i1 %107, label %93, label %98
108:
  ret i64 0
}
define noundef i64 @run(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add nsw i64 %4, -1
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  store i64 %5, ptr %7, align 8
  %8 = load i64, ptr %3, align 8
  %9 = icmp sgt i64 %8, 1
  %10 = zext i1 %9 to i64
  %11 = add i64 %0, 56
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = load i64, ptr %3, align 8
  %14 = add i64 %13, -1
  %15 = icmp slt i64 %14, 1
  br i1 %15, label %33, label %16
16:
  %17 = add i64 %0, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 64
  br label %20
20:
  %21 = phi i64 [ 1, %16 ], [ %22, %20 ]
  %22 = add nuw i64 %21, 1
  %23 = shl i64 %21, 3
  %24 = load i64, ptr %18, align 8
  %25 = add i64 %19, %23
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = inttoptr i64 %24 to ptr
  %29 = tail call i64 %28(i64 %27)
  %30 = icmp eq i64 %22, %13
  br i1 %30, label %31, label %20
31:
  %32 = load i64, ptr %3, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %31 ], [ %13, %1 ]
  %35 = add i64 %0, 32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp sgt i64 %37, 0
  %39 = icmp eq i64 %34, 0
  br i1 %39, label %115, label %40
40:
  %41 = icmp sgt i64 %34, 0
  %42 = xor i1 %41, %38
  br i1 %42, label %104, label %43
43:
  %44 = srem i64 %37, %34
  %45 = sub nsw i64 0, %44
  %46 = select i1 %38, i64 %44, i64 %45
  %47 = icmp sgt i64 %46, 0
  %48 = sdiv i64 %37, %34
  %49 = zext i1 %47 to i64
  %50 = add i64 %48, %49
  %51 = icmp sgt i64 %50, 0
  br i1 %51, label %52, label %104
52:
  %53 = add i64 %0, 24
  %54 = inttoptr i64 %53 to ptr
  %55 = add i64 %0, 16
  %56 = inttoptr i64 %55 to ptr
  br label %57
57:
  %58 = phi i64 [ %50, %52 ], [ %60, %57 ]
  %59 = phi i64 [ 0, %52 ], [ %61, %57 ]
  %60 = add nsw i64 %58, -1
  %61 = add i64 %59, %34
  %62 = mul nsw i64 %59, 96
  %63 = load i64, ptr %54, align 8
  %64 = add nsw i64 %63, %62
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = add i64 %64, 8
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = add i64 %64, 16
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add i64 %64, 24
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = add i64 %64, 32
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %64, 40
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %64, 48
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = add i64 %64, 56
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add i64 %64, 64
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %64, 72
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %64, 80
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %64, 88
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = load i64, ptr %56, align 8
  %101 = inttoptr i64 %100 to ptr
  %102 = tail call i64 %101(i64 %66, i64 %69, i64 %72, i64 %75, i64 %78, i64 %81, i64 %84, i64 %87, i64 %90, i64 %93, i64 %96, i64 %99)
  store i64 %102, ptr %65, align 8
  %103 = icmp samesign ugt i64 %58, 1
  br i1 %103, label %57, label %104
104:
  %105 = load i64, ptr %12, align 8
  %106 = icmp eq i64 %105, 0
  br i1 %106, label %115, label %107
107:
  %108 = inttoptr i64 %0 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %0, 64
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = inttoptr i64 %109 to ptr
  %114 = tail call i64 %113(i64 %112, i64 1)
  store i64 0, ptr %12, align 8
  br label %115
115:
  ret i64 0
}
define noundef i64 @start(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add nsw i64 %4, -1
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  store i64 %5, ptr %7, align 8
  %8 = load i64, ptr %3, align 8
  %9 = icmp sgt i64 %8, 1
  %10 = zext i1 %9 to i64
  %11 = add i64 %0, 56
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = load i64, ptr %3, align 8
  %14 = add i64 %13, -1
  %15 = icmp slt i64 %14, 1
  br i1 %15, label %31, label %16
16:
  %17 = add i64 %0, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 64
  br label %20
20:
  %21 = phi i64 [ 1, %16 ], [ %22, %20 ]
  %22 = add nuw i64 %21, 1
  %23 = shl i64 %21, 3
  %24 = load i64, ptr %18, align 8
  %25 = add i64 %19, %23
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = inttoptr i64 %24 to ptr
  %29 = tail call i64 %28(i64 %27)
  %30 = icmp eq i64 %22, %13
  br i1 %30, label %31, label %20
31:
  ret i64 0
}
define noundef i64 @wait(i64 %0) nounwind {
  %2 = add i64 %0, 56
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %14, label %6
6:
  %7 = inttoptr i64 %0 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %0, 64
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = inttoptr i64 %8 to ptr
  %13 = tail call i64 %12(i64 %11, i64 1)
  store i64 0, ptr %3, align 8
  br label %14
14:
  ret i64 0
}

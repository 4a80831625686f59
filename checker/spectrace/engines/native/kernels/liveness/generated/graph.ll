; made from 5064d10e8f93662d0d100d9b9438caf3c3cd0ba54efcaf073c32afd8098640d6
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @evaluate_cases(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %97, label %14
14:
  %15 = getelementptr i8, ptr %0, i64 360
  %16 = getelementptr i8, ptr %0, i64 80
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %8, 1
  %19 = shl i64 3, %3
  %20 = inttoptr i64 %2 to ptr
  br label %23
21:
  %22 = icmp eq i64 %25, %10
  br i1 %22, label %97, label %23
23:
  %24 = phi i64 [ 0, %14 ], [ %25, %21 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %15, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %30, label %97
30:
  %31 = load i64, ptr %16, align 8
  %32 = load i64, ptr %0, align 8
  %33 = shl i64 %24, 3
  %34 = mul i64 %33, %32
  %35 = add nsw i64 %34, %31
  %36 = icmp sgt i64 %32, 3
  br i1 %36, label %37, label %48
37:
  %38 = phi i64 [ %45, %37 ], [ 0, %30 ]
  %39 = shl nsw i64 %38, 3
  %40 = add nsw i64 %39, %35
  %41 = add nsw i64 %39, %4
  %42 = inttoptr i64 %41 to ptr
  %43 = inttoptr i64 %40 to ptr
  %44 = load <4 x i64>, ptr %43, align 8
  store <4 x i64> %44, ptr %42, align 8
  %45 = add nuw nsw i64 %38, 4
  %46 = add nuw nsw i64 %38, 8
  %47 = icmp sgt i64 %46, %32
  br i1 %47, label %48, label %37
48:
  %49 = phi i64 [ 0, %30 ], [ %45, %37 ]
  %50 = and i64 %32, 2
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %60, label %52
52:
  %53 = shl nsw i64 %49, 3
  %54 = add nsw i64 %53, %35
  %55 = add nsw i64 %53, %4
  %56 = inttoptr i64 %55 to ptr
  %57 = inttoptr i64 %54 to ptr
  %58 = load <2 x i64>, ptr %57, align 8
  store <2 x i64> %58, ptr %56, align 8
  %59 = add nsw i64 %49, 2
  br label %60
60:
  %61 = phi i64 [ %59, %52 ], [ %49, %48 ]
  %62 = and i64 %32, 1
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %77, label %64
64:
  %65 = shl i64 %61, 3
  %66 = add i64 %65, %35
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = add i64 %65, %4
  %70 = inttoptr i64 %69 to ptr
  store i64 %68, ptr %70, align 8
  br label %77
71:
  %72 = tail call i64 %20(i64 %4, i64 0, i64 %19)
  %73 = ashr i64 %72, %3
  %74 = getelementptr i8, ptr %80, i64 %82
  %75 = trunc i64 %73 to i8
  store i8 %75, ptr %74, align 1
  %76 = icmp eq i64 %7, %83
  br i1 %76, label %21, label %81
77:
  br i1 %17, label %21, label %78
78:
  %79 = mul i64 %24, %11
  %80 = getelementptr i8, ptr %9, i64 %79
  br label %81
81:
  %82 = phi i64 [ 0, %78 ], [ %83, %71 ]
  %83 = add nuw nsw i64 %82, 1
  br i1 %18, label %71, label %84
84:
  %85 = mul i64 %82, %8
  %86 = getelementptr i64, ptr %6, i64 %85
  br label %87
87:
  %88 = phi i64 [ 0, %84 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = add nsw i64 %88, %5
  %91 = getelementptr i64, ptr %86, i64 %88
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %90, 3
  %94 = add i64 %93, %4
  %95 = inttoptr i64 %94 to ptr
  store i64 %92, ptr %95, align 8
  %96 = icmp eq i64 %8, %89
  br i1 %96, label %71, label %87
97:
  %98 = phi i64 [ %10, %12 ], [ %24, %23 ], [ %10, %21 ]
  ret i64 %98
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 80
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %0, align 8
  %9 = shl i64 %4, 3
  %10 = mul i64 %9, %8
  %11 = add nsw i64 %10, %7
  %12 = getelementptr i8, ptr %2, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %8, 3
  br i1 %14, label %15, label %26
15:
  %16 = phi i64 [ %23, %15 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %11
  %19 = add nsw i64 %17, %13
  %20 = inttoptr i64 %19 to ptr
  %21 = inttoptr i64 %18 to ptr
  %22 = load <4 x i64>, ptr %21, align 8
  store <4 x i64> %22, ptr %20, align 8
  %23 = add nuw nsw i64 %16, 4
  %24 = add nuw nsw i64 %16, 8
  %25 = icmp sgt i64 %24, %8
  br i1 %25, label %26, label %15
26:
  %27 = phi i64 [ 0, %5 ], [ %23, %15 ]
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %38, label %30
30:
  %31 = shl nsw i64 %27, 3
  %32 = add nsw i64 %31, %11
  %33 = add nsw i64 %31, %13
  %34 = inttoptr i64 %33 to ptr
  %35 = inttoptr i64 %32 to ptr
  %36 = load <2 x i64>, ptr %35, align 8
  store <2 x i64> %36, ptr %34, align 8
  %37 = add nsw i64 %27, 2
  br label %38
38:
  %39 = phi i64 [ %37, %30 ], [ %27, %26 ]
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %49, label %42
42:
  %43 = shl i64 %39, 3
  %44 = add i64 %43, %11
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %13
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  br label %49
49:
  %50 = getelementptr i8, ptr %2, i64 40
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, 8
  %53 = inttoptr i64 %52 to ptr
  store i64 0, ptr %53, align 8
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %12, align 8
  %56 = getelementptr i8, ptr %2, i64 16
  %57 = load i64, ptr %56, align 8
  %58 = getelementptr i8, ptr %2, i64 24
  %59 = load i64, ptr %58, align 8
  %60 = getelementptr i8, ptr %2, i64 32
  %61 = load i64, ptr %60, align 8
  %62 = load i64, ptr %50, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = tail call i64 %63(i64 %55, i64 %57, i64 %59, i64 %61, i64 %62)
  ret i64 %64
}
define i64 @rehash(ptr readonly %0, i64 returned %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp slt i64 %1, 1
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %2, 1
  %12 = icmp slt i64 %5, 1
  %13 = add nsw i64 %7, -1
  br label %57
14:
  br i1 %12, label %34, label %15
15:
  %16 = mul i64 %58, %5
  %17 = getelementptr i64, ptr %3, i64 %16
  br label %18
18:
  %19 = phi i64 [ 0, %15 ], [ %27, %18 ]
  %20 = phi i64 [ 0, %15 ], [ %21, %18 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = getelementptr i64, ptr %17, i64 %20
  %23 = load i64, ptr %22, align 8
  %24 = xor i64 %23, %19
  %25 = mul i64 %24, -7046029254386353131
  %26 = lshr i64 %25, 29
  %27 = xor i64 %26, %25
  %28 = icmp eq i64 %21, %5
  br i1 %28, label %29, label %18
29:
  %30 = and i64 %27, %13
  %31 = freeze i64 %30
  %32 = icmp slt i64 %31, 0
  %33 = select i1 %32, i64 %7, i64 0
  br label %34
34:
  %35 = phi i64 [ 0, %14 ], [ %31, %29 ]
  %36 = phi i64 [ 0, %14 ], [ %33, %29 ]
  %37 = getelementptr i64, ptr %6, i64 %35
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %51, label %41
41:
  %42 = phi i64 [ %44, %41 ], [ %35, %34 ]
  %43 = add nsw i64 %42, 1
  %44 = and i64 %43, %13
  %45 = icmp slt i64 %44, 0
  %46 = select i1 %45, i64 %7, i64 0
  %47 = getelementptr i64, ptr %6, i64 %44
  %48 = getelementptr i64, ptr %47, i64 %46
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %41
51:
  %52 = phi i64 [ %36, %34 ], [ %46, %41 ]
  %53 = phi i64 [ %35, %34 ], [ %44, %41 ]
  %54 = getelementptr i64, ptr %6, i64 %53
  %55 = getelementptr i64, ptr %54, i64 %52
  store i64 %59, ptr %55, align 8
  %56 = icmp eq i64 %59, %1
  br i1 %56, label %72, label %57
57:
  %58 = phi i64 [ 0, %10 ], [ %59, %51 ]
  %59 = add nuw nsw i64 %58, 1
  br i1 %11, label %14, label %60
60:
  %61 = mul i64 %58, %2
  %62 = getelementptr i64, ptr %0, i64 %61
  %63 = mul i64 %58, %5
  %64 = getelementptr i64, ptr %3, i64 %63
  br label %65
65:
  %66 = phi i64 [ 0, %60 ], [ %67, %65 ]
  %67 = add nuw nsw i64 %66, 1
  %68 = getelementptr i64, ptr %62, i64 %66
  %69 = load i64, ptr %68, align 8
  %70 = getelementptr i64, ptr %64, i64 %66
  store i64 %69, ptr %70, align 8
  %71 = icmp eq i64 %2, %67
  br i1 %71, label %14, label %65
72:
  ret i64 %1
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_edges(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11, ptr %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = icmp slt i64 %7, 0
  %30 = select i1 %29, i64 %1, i64 0
  %31 = add i64 %30, %7
  %32 = mul i64 %31, %2
  %33 = getelementptr i64, ptr %0, i64 %32
  %34 = select i1 %29, i64 %4, i64 0
  %35 = getelementptr i64, ptr %3, i64 %7
  %36 = getelementptr i64, ptr %35, i64 %34
  %37 = load i64, ptr %36, align 8
  %38 = getelementptr i8, ptr %5, i64 48
  %39 = load i64, ptr %38, align 8
  %40 = shl nsw i64 %39, 3
  %41 = getelementptr i8, ptr %33, i64 32
  %42 = load i64, ptr %41, align 8
  %43 = icmp eq i64 %42, 0
  %44 = load i64, ptr %26, align 8
  %45 = icmp slt i64 %7, -1
  %46 = select i1 %45, i64 %4, i64 0
  %47 = getelementptr i8, ptr %35, i64 8
  %48 = getelementptr i64, ptr %47, i64 %46
  %49 = load i64, ptr %48, align 8
  %50 = icmp slt i64 %44, %49
  br i1 %50, label %51, label %1251
51:
  %52 = load i64, ptr %33, align 8
  %53 = getelementptr i8, ptr %33, i64 360
  %54 = getelementptr i8, ptr %33, i64 80
  %55 = getelementptr i8, ptr %5, i64 8
  %56 = getelementptr i8, ptr %5, i64 40
  %57 = getelementptr i8, ptr %5, i64 16
  %58 = getelementptr i8, ptr %5, i64 24
  %59 = getelementptr i8, ptr %5, i64 32
  %60 = icmp eq i64 %39, 0
  %61 = icmp sgt i64 %39, 0
  %62 = icmp sgt i64 %52, 3
  %63 = and i64 %52, 2
  %64 = icmp eq i64 %63, 0
  %65 = and i64 %52, 1
  %66 = icmp eq i64 %65, 0
  %67 = tail call i64 @llvm.usub.sat.i64(i64 %52, i64 12)
  %68 = icmp sgt i64 %67, 0
  %69 = shl nsw i64 %67, 3
  %70 = sub nsw i64 %52, %67
  %71 = add nsw i64 %70, -4
  %72 = shl i64 %71, 2
  %73 = and i64 %72, -8
  %74 = shl i64 %71, 3
  %75 = getelementptr i8, ptr %5, i64 56
  %76 = getelementptr i8, ptr %5, i64 64
  %77 = getelementptr i8, ptr %5, i64 72
  %78 = getelementptr i8, ptr %26, i64 8
  %79 = add nsw i64 %20, -1
  %80 = getelementptr i8, ptr %5, i64 104
  %81 = getelementptr i8, ptr %5, i64 112
  %82 = getelementptr i8, ptr %5, i64 88
  %83 = getelementptr i8, ptr %5, i64 96
  %84 = getelementptr i8, ptr %33, i64 40
  %85 = getelementptr i8, ptr %26, i64 16
  %86 = icmp slt i64 %23, 1
  %87 = add nsw i64 %25, -1
  %88 = icmp sgt i64 %52, 4
  %89 = add nsw i64 %52, -1
  %90 = icmp slt i64 %52, 2
  %91 = and i64 %89, -9223372036854775807
  %92 = icmp eq i64 %91, 1
  %93 = icmp ugt i64 %89, 1
  %94 = zext i1 %93 to i64
  %95 = zext i1 %92 to i64
  %96 = add nuw nsw i64 %95, %94
  %97 = shl i64 %89, 3
  %98 = shl i64 %70, 2
  %99 = and i64 %98, -8
  %100 = add i64 %99, -16
  %101 = shl i64 %52, 3
  %102 = add i64 %101, -32
  %103 = getelementptr i8, ptr %5, i64 80
  %104 = icmp eq i64 %96, 0
  %105 = select i1 %90, i1 true, i1 %104
  br label %106
106:
  %107 = phi i64 [ %996, %1248 ], [ %44, %51 ]
  store i64 %107, ptr %26, align 8
  %108 = icmp slt i64 %107, 0
  %109 = select i1 %108, i64 %9, i64 0
  %110 = getelementptr i64, ptr %8, i64 %107
  %111 = getelementptr i64, ptr %110, i64 %109
  %112 = load i64, ptr %111, align 8
  %113 = load i64, ptr %48, align 8
  %114 = icmp slt i64 %107, %113
  br i1 %114, label %115, label %995
115:
  %116 = phi i64 [ %986, %979 ], [ %107, %106 ]
  %117 = phi i64 [ %980, %979 ], [ %112, %106 ]
  %118 = phi i64 [ %194, %979 ], [ 0, %106 ]
  %119 = load i64, ptr %53, align 8
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %123, label %1279
123:
  %124 = sub nsw i64 %116, %37
  %125 = load i64, ptr %54, align 8
  %126 = load i64, ptr %33, align 8
  %127 = shl i64 %124, 3
  %128 = mul i64 %127, %126
  %129 = add nsw i64 %128, %125
  %130 = load i64, ptr %55, align 8
  %131 = icmp sgt i64 %126, 3
  br i1 %131, label %132, label %143
132:
  %133 = phi i64 [ %140, %132 ], [ 0, %123 ]
  %134 = shl nsw i64 %133, 3
  %135 = add nsw i64 %134, %129
  %136 = add nsw i64 %134, %130
  %137 = inttoptr i64 %136 to ptr
  %138 = inttoptr i64 %135 to ptr
  %139 = load <4 x i64>, ptr %138, align 8
  store <4 x i64> %139, ptr %137, align 8
  %140 = add nuw nsw i64 %133, 4
  %141 = add nuw nsw i64 %133, 8
  %142 = icmp sgt i64 %141, %126
  br i1 %142, label %143, label %132
143:
  %144 = phi i64 [ 0, %123 ], [ %140, %132 ]
  %145 = and i64 %126, 2
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %155, label %147
147:
  %148 = shl nsw i64 %144, 3
  %149 = add nsw i64 %148, %129
  %150 = add nsw i64 %148, %130
  %151 = inttoptr i64 %150 to ptr
  %152 = inttoptr i64 %149 to ptr
  %153 = load <2 x i64>, ptr %152, align 8
  store <2 x i64> %153, ptr %151, align 8
  %154 = add nsw i64 %144, 2
  br label %155
155:
  %156 = phi i64 [ %154, %147 ], [ %144, %143 ]
  %157 = and i64 %126, 1
  %158 = icmp eq i64 %157, 0
  br i1 %158, label %166, label %159
159:
  %160 = shl i64 %156, 3
  %161 = add i64 %160, %129
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = add i64 %160, %130
  %165 = inttoptr i64 %164 to ptr
  store i64 %163, ptr %165, align 8
  br label %166
166:
  %167 = load i64, ptr %56, align 8
  %168 = add i64 %167, 8
  %169 = inttoptr i64 %168 to ptr
  store i64 0, ptr %169, align 8
  %170 = load i64, ptr %5, align 8
  %171 = load i64, ptr %55, align 8
  %172 = load i64, ptr %57, align 8
  %173 = load i64, ptr %38, align 8
  %174 = shl i64 %118, 3
  %175 = mul i64 %174, %173
  %176 = add nsw i64 %175, %172
  %177 = load i64, ptr %58, align 8
  %178 = sub nsw i64 %177, %118
  %179 = load i64, ptr %59, align 8
  %180 = load i64, ptr %56, align 8
  %181 = inttoptr i64 %170 to ptr
  %182 = tail call i64 %181(i64 %171, i64 %176, i64 %178, i64 %179, i64 %180)
  %183 = load i64, ptr %58, align 8
  %184 = sub nsw i64 %183, %118
  %185 = icmp sgt i64 %182, %184
  br i1 %185, label %186, label %190
186:
  %187 = icmp eq i64 %118, 0
  br i1 %187, label %188, label %995
188:
  %189 = getelementptr i8, ptr %26, i64 24
  store i64 %182, ptr %189, align 8
  br label %1279
190:
  %191 = load i64, ptr %57, align 8
  %192 = mul nsw i64 %118, %40
  %193 = add nsw i64 %191, %192
  %194 = add nsw i64 %182, %118
  %195 = mul i64 %182, %40
  %196 = icmp sgt i64 %195, 0
  br i1 %60, label %1279, label %1257
197:
  br i1 %68, label %198, label %231
198:
  %199 = phi i64 [ %229, %198 ], [ 0, %197 ]
  %200 = phi i64 [ %228, %198 ], [ 0, %197 ]
  %201 = shl nsw i64 %199, 3
  %202 = add nsw i64 %201, %1271
  %203 = add nsw i64 %201, %1275
  %204 = inttoptr i64 %202 to ptr
  %205 = load <4 x i64>, ptr %204, align 8
  %206 = add i64 %202, 32
  %207 = inttoptr i64 %206 to ptr
  %208 = load <4 x i64>, ptr %207, align 8
  %209 = add i64 %202, 64
  %210 = inttoptr i64 %209 to ptr
  %211 = load <4 x i64>, ptr %210, align 8
  %212 = inttoptr i64 %203 to ptr
  %213 = load <4 x i64>, ptr %212, align 8
  %214 = add i64 %203, 32
  %215 = inttoptr i64 %214 to ptr
  %216 = load <4 x i64>, ptr %215, align 8
  %217 = add i64 %203, 64
  %218 = inttoptr i64 %217 to ptr
  %219 = load <4 x i64>, ptr %218, align 8
  %220 = icmp ne <4 x i64> %205, %213
  %221 = icmp ne <4 x i64> %208, %216
  %222 = or <4 x i1> %220, %221
  %223 = icmp ne <4 x i64> %211, %219
  %224 = or <4 x i1> %222, %223
  %225 = bitcast <4 x i1> %224 to i4
  %226 = icmp ne i4 %225, 0
  %227 = zext i1 %226 to i64
  %228 = or i64 %200, %227
  %229 = add nuw nsw i64 %199, 12
  %230 = icmp slt i64 %229, %67
  br i1 %230, label %198, label %231
231:
  %232 = phi i64 [ 0, %197 ], [ %228, %198 ]
  %233 = add nsw i64 %1271, %69
  %234 = add nsw i64 %1275, %69
  %235 = inttoptr i64 %233 to ptr
  %236 = load <4 x i64>, ptr %235, align 8
  %237 = add i64 %233, %73
  %238 = inttoptr i64 %237 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %233, %74
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = inttoptr i64 %234 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = add i64 %234, %73
  %246 = inttoptr i64 %245 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = add i64 %234, %74
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = icmp ne <4 x i64> %236, %244
  %252 = icmp ne <4 x i64> %239, %247
  %253 = or <4 x i1> %251, %252
  %254 = icmp ne <4 x i64> %242, %250
  %255 = or <4 x i1> %253, %254
  %256 = bitcast <4 x i1> %255 to i4
  %257 = icmp ne i4 %256, 0
  %258 = zext i1 %257 to i64
  %259 = or i64 %232, %258
  br label %1276
260:
  br i1 %64, label %269, label %261
261:
  %262 = inttoptr i64 %1271 to ptr
  %263 = load <2 x i64>, ptr %262, align 8
  %264 = inttoptr i64 %1275 to ptr
  %265 = load <2 x i64>, ptr %264, align 8
  %266 = icmp ne <2 x i64> %263, %265
  %267 = bitcast <2 x i1> %266 to i2
  %268 = zext i2 %267 to i64
  br label %269
269:
  %270 = phi i64 [ 16, %261 ], [ 0, %260 ]
  %271 = phi i64 [ %268, %261 ], [ 0, %260 ]
  br i1 %66, label %1276, label %272
272:
  %273 = add i64 %270, %1271
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %270, %1275
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp ne i64 %275, %278
  %280 = zext i1 %279 to i64
  %281 = or i64 %271, %280
  br label %1276
282:
  %283 = load i64, ptr %75, align 8
  %284 = shl i64 %283, 3
  %285 = add i64 %284, %1271
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %394, label %289
289:
  %290 = load i64, ptr %76, align 8
  %291 = load i64, ptr %77, align 8
  %292 = load i64, ptr %78, align 8
  %293 = icmp slt i64 %291, 1
  br i1 %293, label %299, label %349
294:
  %295 = and i64 %361, %79
  %296 = freeze i64 %295
  %297 = icmp slt i64 %296, 0
  %298 = select i1 %297, i64 %20, i64 0
  br label %299
299:
  %300 = phi i64 [ 0, %289 ], [ %296, %294 ]
  %301 = phi i64 [ 0, %289 ], [ %298, %294 ]
  %302 = getelementptr i64, ptr %19, i64 %300
  %303 = getelementptr i64, ptr %302, i64 %301
  %304 = load i64, ptr %303, align 8
  %305 = icmp eq i64 %304, 0
  br i1 %305, label %330, label %306
306:
  %307 = phi i64 [ %323, %321 ], [ %300, %299 ]
  %308 = icmp slt i64 %307, 0
  %309 = select i1 %308, i64 %20, i64 0
  %310 = getelementptr i64, ptr %19, i64 %307
  %311 = getelementptr i64, ptr %310, i64 %309
  %312 = load i64, ptr %311, align 8
  %313 = add nsw i64 %312, -1
  br i1 %293, label %387, label %314
314:
  %315 = icmp sgt i64 %312, 0
  %316 = select i1 %315, i64 0, i64 %17
  %317 = add i64 %316, %313
  %318 = mul i64 %317, %18
  %319 = getelementptr i64, ptr %16, i64 %318
  br label %363
320:
  br i1 %375, label %387, label %321
321:
  %322 = add nsw i64 %307, 1
  %323 = and i64 %322, %79
  %324 = icmp slt i64 %323, 0
  %325 = select i1 %324, i64 %20, i64 0
  %326 = getelementptr i64, ptr %19, i64 %323
  %327 = getelementptr i64, ptr %326, i64 %325
  %328 = load i64, ptr %327, align 8
  %329 = icmp eq i64 %328, 0
  br i1 %329, label %332, label %306
330:
  %331 = icmp eq i64 %292, %17
  br i1 %331, label %1279, label %334
332:
  %333 = icmp eq i64 %292, %17
  br i1 %333, label %1279, label %335
334:
  br i1 %293, label %342, label %335
335:
  %336 = phi i64 [ %300, %334 ], [ %323, %332 ]
  %337 = icmp slt i64 %292, 0
  %338 = select i1 %337, i64 %17, i64 0
  %339 = add i64 %338, %292
  %340 = mul i64 %339, %18
  %341 = getelementptr i64, ptr %16, i64 %340
  br label %377
342:
  %343 = phi i64 [ %300, %334 ], [ %336, %377 ]
  %344 = add nsw i64 %292, 1
  %345 = icmp slt i64 %343, 0
  %346 = select i1 %345, i64 %20, i64 0
  %347 = getelementptr i64, ptr %19, i64 %343
  %348 = getelementptr i64, ptr %347, i64 %346
  store i64 %344, ptr %348, align 8
  br label %387
349:
  %350 = phi i64 [ %361, %349 ], [ 0, %289 ]
  %351 = phi i64 [ %352, %349 ], [ 0, %289 ]
  %352 = add nuw nsw i64 %351, 1
  %353 = add i64 %351, %290
  %354 = shl i64 %353, 3
  %355 = add i64 %354, %1271
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = xor i64 %357, %350
  %359 = mul i64 %358, -7046029254386353131
  %360 = lshr i64 %359, 29
  %361 = xor i64 %360, %359
  %362 = icmp eq i64 %291, %352
  br i1 %362, label %294, label %349
363:
  %364 = phi i1 [ true, %314 ], [ %375, %363 ]
  %365 = phi i64 [ 0, %314 ], [ %366, %363 ]
  %366 = add nuw nsw i64 %365, 1
  %367 = getelementptr i64, ptr %319, i64 %365
  %368 = load i64, ptr %367, align 8
  %369 = add i64 %365, %290
  %370 = shl i64 %369, 3
  %371 = add i64 %370, %1271
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  %374 = icmp eq i64 %368, %373
  %375 = and i1 %364, %374
  %376 = icmp eq i64 %291, %366
  br i1 %376, label %320, label %363
377:
  %378 = phi i64 [ 0, %335 ], [ %379, %377 ]
  %379 = add nuw nsw i64 %378, 1
  %380 = add i64 %378, %290
  %381 = shl i64 %380, 3
  %382 = add i64 %381, %1271
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = getelementptr i64, ptr %341, i64 %378
  store i64 %384, ptr %385, align 8
  %386 = icmp eq i64 %291, %379
  br i1 %386, label %342, label %377
387:
  %388 = phi i64 [ %292, %342 ], [ %313, %306 ], [ %313, %320 ]
  %389 = icmp slt i64 %388, 0
  br i1 %389, label %1279, label %390
390:
  %391 = load i64, ptr %78, align 8
  %392 = add nuw nsw i64 %388, 1
  %393 = tail call i64 @llvm.smax.i64(i64 %392, i64 %391)
  store i64 %393, ptr %78, align 8
  br label %394
394:
  %395 = phi i1 [ false, %390 ], [ %1269, %282 ]
  br i1 %43, label %823, label %396
396:
  %397 = sub nsw i64 %1270, %112
  %398 = load i64, ptr %33, align 8
  %399 = load i64, ptr %80, align 8
  %400 = icmp sgt i64 %398, 4
  br i1 %400, label %401, label %491
401:
  %402 = tail call i64 @llvm.usub.sat.i64(i64 %398, i64 12)
  %403 = icmp samesign ult i64 %398, 13
  br i1 %403, label %446, label %404
404:
  %405 = phi i64 [ %443, %404 ], [ -7046029254386353131, %401 ]
  %406 = phi i64 [ %444, %404 ], [ 0, %401 ]
  %407 = shl nsw i64 %406, 3
  %408 = add nsw i64 %407, %1271
  %409 = inttoptr i64 %408 to ptr
  %410 = load <8 x i32>, ptr %409, align 8
  %411 = add i64 %408, 32
  %412 = inttoptr i64 %411 to ptr
  %413 = load <8 x i32>, ptr %412, align 8
  %414 = add i64 %408, 64
  %415 = inttoptr i64 %414 to ptr
  %416 = load <8 x i32>, ptr %415, align 8
  %417 = add <8 x i32> %410, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %418 = bitcast <8 x i32> %417 to <4 x i64>
  %419 = bitcast <8 x i32> %417 to <4 x i64>
  %420 = and <4 x i64> %419, splat (i64 4294967295)
  %421 = lshr <4 x i64> %418, splat (i64 32)
  %422 = mul nuw <4 x i64> %420, %421
  %423 = add <8 x i32> %413, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %424 = bitcast <8 x i32> %423 to <4 x i64>
  %425 = bitcast <8 x i32> %423 to <4 x i64>
  %426 = and <4 x i64> %425, splat (i64 4294967295)
  %427 = lshr <4 x i64> %424, splat (i64 32)
  %428 = mul nuw <4 x i64> %426, %427
  %429 = add <8 x i32> %416, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %430 = bitcast <8 x i32> %429 to <4 x i64>
  %431 = bitcast <8 x i32> %429 to <4 x i64>
  %432 = and <4 x i64> %431, splat (i64 4294967295)
  %433 = lshr <4 x i64> %430, splat (i64 32)
  %434 = mul nuw <4 x i64> %432, %433
  %435 = add <4 x i64> %428, %422
  %436 = add <4 x i64> %435, %434
  %437 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %436)
  %438 = xor i64 %437, %405
  %439 = zext i64 %438 to i128
  %440 = mul nuw i128 %439, 15485907386658061715
  %441 = lshr i128 %440, 64
  %442 = xor i128 %441, %440
  %443 = trunc i128 %442 to i64
  %444 = add nuw nsw i64 %406, 12
  %445 = icmp slt i64 %444, %402
  br i1 %445, label %404, label %446
446:
  %447 = phi i64 [ -7046029254386353131, %401 ], [ %443, %404 ]
  %448 = shl nsw i64 %402, 3
  %449 = add nsw i64 %448, %1271
  %450 = sub nsw i64 %398, %402
  %451 = inttoptr i64 %449 to ptr
  %452 = load <8 x i32>, ptr %451, align 8
  %453 = shl i64 %450, 2
  %454 = and i64 %453, -8
  %455 = add i64 %449, -16
  %456 = add i64 %455, %454
  %457 = inttoptr i64 %456 to ptr
  %458 = load <8 x i32>, ptr %457, align 8
  %459 = shl i64 %398, 3
  %460 = add i64 %1271, -32
  %461 = add i64 %460, %459
  %462 = inttoptr i64 %461 to ptr
  %463 = load <8 x i32>, ptr %462, align 8
  %464 = add <8 x i32> %452, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %465 = bitcast <8 x i32> %464 to <4 x i64>
  %466 = bitcast <8 x i32> %464 to <4 x i64>
  %467 = and <4 x i64> %466, splat (i64 4294967295)
  %468 = lshr <4 x i64> %465, splat (i64 32)
  %469 = mul nuw <4 x i64> %467, %468
  %470 = add <8 x i32> %458, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %471 = bitcast <8 x i32> %470 to <4 x i64>
  %472 = bitcast <8 x i32> %470 to <4 x i64>
  %473 = and <4 x i64> %472, splat (i64 4294967295)
  %474 = lshr <4 x i64> %471, splat (i64 32)
  %475 = mul nuw <4 x i64> %473, %474
  %476 = add <8 x i32> %463, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %477 = bitcast <8 x i32> %476 to <4 x i64>
  %478 = bitcast <8 x i32> %476 to <4 x i64>
  %479 = and <4 x i64> %478, splat (i64 4294967295)
  %480 = lshr <4 x i64> %477, splat (i64 32)
  %481 = mul nuw <4 x i64> %479, %480
  %482 = add <4 x i64> %475, %469
  %483 = add <4 x i64> %482, %481
  %484 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %483)
  %485 = xor i64 %484, %447
  %486 = zext i64 %485 to i128
  %487 = mul nuw i128 %486, 15485907386658061715
  %488 = lshr i128 %487, 64
  %489 = xor i128 %488, %487
  %490 = trunc i128 %489 to i64
  br label %768
491:
  %492 = add nsw i64 %398, -1
  %493 = icmp slt i64 %398, 2
  br i1 %493, label %494, label %515
494:
  %495 = phi i64 [ -7046029254386353131, %515 ], [ -7046029254386353131, %491 ], [ %545, %525 ]
  %496 = and i64 %398, 1
  %497 = icmp eq i64 %496, 0
  br i1 %497, label %504, label %498
498:
  %499 = shl i64 %492, 3
  %500 = add i64 %499, %1271
  %501 = inttoptr i64 %500 to ptr
  %502 = load i64, ptr %501, align 8
  %503 = xor i64 %502, %495
  br label %504
504:
  %505 = phi i64 [ %503, %498 ], [ %495, %494 ]
  %506 = lshr i64 %505, 32
  %507 = xor i64 %506, %505
  %508 = mul i64 %507, -2960836687051489901
  %509 = lshr i64 %508, 32
  %510 = xor i64 %509, %508
  %511 = mul i64 %510, -2960836687051489901
  %512 = lshr i64 %511, 32
  %513 = xor i64 %512, %511
  %514 = shl i64 %398, 3
  br label %768
515:
  %516 = and i64 %492, -9223372036854775807
  %517 = icmp eq i64 %516, 1
  %518 = icmp ne i64 %398, 2
  %519 = zext i1 %518 to i64
  %520 = zext i1 %517 to i64
  %521 = add nuw nsw i64 %520, %519
  %522 = icmp eq i64 %521, 0
  br i1 %522, label %494, label %523
523:
  %524 = add i64 %1271, 8
  br label %525
525:
  %526 = phi i64 [ -7046029254386353131, %523 ], [ %545, %525 ]
  %527 = phi i64 [ 0, %523 ], [ %530, %525 ]
  %528 = phi i64 [ %521, %523 ], [ %529, %525 ]
  %529 = add nsw i64 %528, -1
  %530 = add nuw nsw i64 %527, 2
  %531 = shl i64 %527, 3
  %532 = add i64 %531, %1271
  %533 = inttoptr i64 %532 to ptr
  %534 = load i64, ptr %533, align 8
  %535 = xor i64 %534, -2960836687051489901
  %536 = add i64 %524, %531
  %537 = inttoptr i64 %536 to ptr
  %538 = load i64, ptr %537, align 8
  %539 = xor i64 %538, %526
  %540 = zext i64 %535 to i128
  %541 = zext i64 %539 to i128
  %542 = mul nuw i128 %541, %540
  %543 = lshr i128 %542, 64
  %544 = xor i128 %543, %542
  %545 = trunc i128 %544 to i64
  %546 = icmp samesign ugt i64 %528, 1
  br i1 %546, label %525, label %494
547:
  %548 = icmp sgt i64 %398, 3
  br i1 %548, label %549, label %620
549:
  %550 = tail call i64 @llvm.usub.sat.i64(i64 %398, i64 12)
  %551 = icmp samesign ult i64 %398, 13
  br i1 %551, label %585, label %552
552:
  %553 = phi i64 [ %583, %552 ], [ 0, %549 ]
  %554 = phi i64 [ %582, %552 ], [ 0, %549 ]
  %555 = shl nsw i64 %553, 3
  %556 = add nsw i64 %555, %1271
  %557 = add nsw i64 %555, %776
  %558 = inttoptr i64 %556 to ptr
  %559 = load <4 x i64>, ptr %558, align 8
  %560 = add i64 %556, 32
  %561 = inttoptr i64 %560 to ptr
  %562 = load <4 x i64>, ptr %561, align 8
  %563 = add i64 %556, 64
  %564 = inttoptr i64 %563 to ptr
  %565 = load <4 x i64>, ptr %564, align 8
  %566 = inttoptr i64 %557 to ptr
  %567 = load <4 x i64>, ptr %566, align 8
  %568 = add i64 %557, 32
  %569 = inttoptr i64 %568 to ptr
  %570 = load <4 x i64>, ptr %569, align 8
  %571 = add i64 %557, 64
  %572 = inttoptr i64 %571 to ptr
  %573 = load <4 x i64>, ptr %572, align 8
  %574 = icmp ne <4 x i64> %559, %567
  %575 = icmp ne <4 x i64> %562, %570
  %576 = or <4 x i1> %574, %575
  %577 = icmp ne <4 x i64> %565, %573
  %578 = or <4 x i1> %576, %577
  %579 = bitcast <4 x i1> %578 to i4
  %580 = icmp ne i4 %579, 0
  %581 = zext i1 %580 to i64
  %582 = or i64 %554, %581
  %583 = add nuw nsw i64 %553, 12
  %584 = icmp slt i64 %583, %550
  br i1 %584, label %552, label %585
585:
  %586 = phi i64 [ 0, %549 ], [ %582, %552 ]
  %587 = shl nsw i64 %550, 3
  %588 = add nsw i64 %587, %1271
  %589 = add nsw i64 %776, %587
  %590 = sub nsw i64 %398, %550
  %591 = add nsw i64 %590, -4
  %592 = inttoptr i64 %588 to ptr
  %593 = load <4 x i64>, ptr %592, align 8
  %594 = shl i64 %591, 2
  %595 = and i64 %594, -8
  %596 = add i64 %595, %588
  %597 = inttoptr i64 %596 to ptr
  %598 = load <4 x i64>, ptr %597, align 8
  %599 = shl i64 %591, 3
  %600 = add i64 %599, %588
  %601 = inttoptr i64 %600 to ptr
  %602 = load <4 x i64>, ptr %601, align 8
  %603 = inttoptr i64 %589 to ptr
  %604 = load <4 x i64>, ptr %603, align 8
  %605 = add i64 %589, %595
  %606 = inttoptr i64 %605 to ptr
  %607 = load <4 x i64>, ptr %606, align 8
  %608 = add i64 %589, %599
  %609 = inttoptr i64 %608 to ptr
  %610 = load <4 x i64>, ptr %609, align 8
  %611 = icmp ne <4 x i64> %593, %604
  %612 = icmp ne <4 x i64> %598, %607
  %613 = or <4 x i1> %611, %612
  %614 = icmp ne <4 x i64> %602, %610
  %615 = or <4 x i1> %613, %614
  %616 = bitcast <4 x i1> %615 to i4
  %617 = icmp ne i4 %616, 0
  %618 = zext i1 %617 to i64
  %619 = or i64 %586, %618
  br label %783
620:
  %621 = and i64 %398, 2
  %622 = icmp eq i64 %621, 0
  br i1 %622, label %631, label %623
623:
  %624 = inttoptr i64 %1271 to ptr
  %625 = load <2 x i64>, ptr %624, align 8
  %626 = inttoptr i64 %776 to ptr
  %627 = load <2 x i64>, ptr %626, align 8
  %628 = icmp ne <2 x i64> %625, %627
  %629 = bitcast <2 x i1> %628 to i2
  %630 = zext i2 %629 to i64
  br label %631
631:
  %632 = phi i64 [ 16, %623 ], [ 0, %620 ]
  %633 = phi i64 [ %630, %623 ], [ 0, %620 ]
  %634 = and i64 %398, 1
  %635 = icmp eq i64 %634, 0
  br i1 %635, label %783, label %636
636:
  %637 = add i64 %632, %1271
  %638 = inttoptr i64 %637 to ptr
  %639 = load i64, ptr %638, align 8
  %640 = add i64 %632, %776
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = icmp ne i64 %639, %642
  %644 = zext i1 %643 to i64
  %645 = or i64 %633, %644
  br label %783
646:
  %647 = load i64, ptr %82, align 8
  %648 = sub nsw i64 0, %779
  %649 = shl i64 %397, 3
  %650 = add i64 %647, %649
  %651 = inttoptr i64 %650 to ptr
  store i64 %648, ptr %651, align 8
  br label %975
652:
  %653 = load i64, ptr %83, align 8
  %654 = mul nsw i64 %769, %397
  %655 = add nsw i64 %653, %654
  %656 = load i64, ptr %41, align 8
  %657 = load i64, ptr %84, align 8
  %658 = inttoptr i64 %656 to ptr
  %659 = tail call i64 %658(i64 %1271, i64 %655, i64 %657)
  %660 = load i64, ptr %84, align 8
  %661 = add i64 %660, 80
  %662 = inttoptr i64 %661 to ptr
  %663 = load i64, ptr %662, align 8
  %664 = load i64, ptr %85, align 8
  br i1 %86, label %670, label %720
665:
  %666 = and i64 %731, %87
  %667 = freeze i64 %666
  %668 = icmp slt i64 %667, 0
  %669 = select i1 %668, i64 %25, i64 0
  br label %670
670:
  %671 = phi i64 [ 0, %652 ], [ %667, %665 ]
  %672 = phi i64 [ 0, %652 ], [ %669, %665 ]
  %673 = getelementptr i64, ptr %24, i64 %671
  %674 = getelementptr i64, ptr %673, i64 %672
  %675 = load i64, ptr %674, align 8
  %676 = icmp eq i64 %675, 0
  br i1 %676, label %701, label %677
677:
  %678 = phi i64 [ %694, %692 ], [ %671, %670 ]
  %679 = icmp slt i64 %678, 0
  %680 = select i1 %679, i64 %25, i64 0
  %681 = getelementptr i64, ptr %24, i64 %678
  %682 = getelementptr i64, ptr %681, i64 %680
  %683 = load i64, ptr %682, align 8
  %684 = add nsw i64 %683, -1
  br i1 %86, label %755, label %685
685:
  %686 = icmp sgt i64 %683, 0
  %687 = select i1 %686, i64 0, i64 %22
  %688 = add i64 %687, %684
  %689 = mul i64 %688, %23
  %690 = getelementptr i64, ptr %21, i64 %689
  br label %733
691:
  br i1 %744, label %755, label %692
692:
  %693 = add nsw i64 %678, 1
  %694 = and i64 %693, %87
  %695 = icmp slt i64 %694, 0
  %696 = select i1 %695, i64 %25, i64 0
  %697 = getelementptr i64, ptr %24, i64 %694
  %698 = getelementptr i64, ptr %697, i64 %696
  %699 = load i64, ptr %698, align 8
  %700 = icmp eq i64 %699, 0
  br i1 %700, label %703, label %677
701:
  %702 = icmp eq i64 %664, %22
  br i1 %702, label %1279, label %705
703:
  %704 = icmp eq i64 %664, %22
  br i1 %704, label %1279, label %706
705:
  br i1 %86, label %713, label %706
706:
  %707 = phi i64 [ %671, %705 ], [ %694, %703 ]
  %708 = icmp slt i64 %664, 0
  %709 = select i1 %708, i64 %22, i64 0
  %710 = add i64 %709, %664
  %711 = mul i64 %710, %23
  %712 = getelementptr i64, ptr %21, i64 %711
  br label %746
713:
  %714 = phi i64 [ %671, %705 ], [ %707, %746 ]
  %715 = add nsw i64 %664, 1
  %716 = icmp slt i64 %714, 0
  %717 = select i1 %716, i64 %25, i64 0
  %718 = getelementptr i64, ptr %24, i64 %714
  %719 = getelementptr i64, ptr %718, i64 %717
  store i64 %715, ptr %719, align 8
  br label %755
720:
  %721 = phi i64 [ %731, %720 ], [ 0, %652 ]
  %722 = phi i64 [ %723, %720 ], [ 0, %652 ]
  %723 = add nuw nsw i64 %722, 1
  %724 = shl i64 %722, 3
  %725 = add i64 %724, %663
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  %728 = xor i64 %727, %721
  %729 = mul i64 %728, -7046029254386353131
  %730 = lshr i64 %729, 29
  %731 = xor i64 %730, %729
  %732 = icmp eq i64 %23, %723
  br i1 %732, label %665, label %720
733:
  %734 = phi i1 [ true, %685 ], [ %744, %733 ]
  %735 = phi i64 [ 0, %685 ], [ %736, %733 ]
  %736 = add nuw nsw i64 %735, 1
  %737 = getelementptr i64, ptr %690, i64 %735
  %738 = load i64, ptr %737, align 8
  %739 = shl i64 %735, 3
  %740 = add i64 %739, %663
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = icmp eq i64 %738, %742
  %744 = and i1 %734, %743
  %745 = icmp eq i64 %23, %736
  br i1 %745, label %691, label %733
746:
  %747 = phi i64 [ 0, %706 ], [ %748, %746 ]
  %748 = add nuw nsw i64 %747, 1
  %749 = shl i64 %747, 3
  %750 = add i64 %749, %663
  %751 = inttoptr i64 %750 to ptr
  %752 = load i64, ptr %751, align 8
  %753 = getelementptr i64, ptr %712, i64 %747
  store i64 %752, ptr %753, align 8
  %754 = icmp eq i64 %23, %748
  br i1 %754, label %713, label %746
755:
  %756 = phi i64 [ %664, %713 ], [ %684, %677 ], [ %684, %691 ]
  %757 = icmp slt i64 %756, 0
  br i1 %757, label %1279, label %758
758:
  %759 = load i64, ptr %85, align 8
  %760 = add nuw nsw i64 %756, 1
  %761 = tail call i64 @llvm.smax.i64(i64 %760, i64 %759)
  store i64 %761, ptr %85, align 8
  %762 = icmp slt i64 %1270, 0
  %763 = select i1 %762, i64 %13, i64 0
  %764 = getelementptr i32, ptr %12, i64 %1270
  %765 = getelementptr i32, ptr %764, i64 %763
  %766 = trunc i64 %756 to i32
  store i32 %766, ptr %765, align 4
  %767 = icmp sgt i64 %398, 3
  br i1 %767, label %786, label %797
768:
  %769 = phi i64 [ %459, %446 ], [ %514, %504 ]
  %770 = phi i64 [ %490, %446 ], [ %513, %504 ]
  %771 = or i64 %770, 4294967296
  %772 = load i64, ptr %81, align 8
  %773 = and i64 %771, %772
  %774 = add i64 %769, 8
  %775 = mul i64 %773, %774
  %776 = add nsw i64 %775, %399
  %777 = add i64 %776, %769
  %778 = inttoptr i64 %777 to ptr
  %779 = load i64, ptr %778, align 8
  %780 = icmp slt i64 %779, 1
  %781 = icmp sgt i64 %779, %1270
  %782 = select i1 %780, i1 true, i1 %781
  br i1 %782, label %652, label %547
783:
  %784 = phi i64 [ %619, %585 ], [ %645, %636 ], [ %633, %631 ]
  %785 = icmp eq i64 %784, 0
  br i1 %785, label %646, label %652
786:
  %787 = phi i64 [ %794, %786 ], [ 0, %758 ]
  %788 = shl nsw i64 %787, 3
  %789 = add nsw i64 %788, %1271
  %790 = add nsw i64 %788, %776
  %791 = inttoptr i64 %790 to ptr
  %792 = inttoptr i64 %789 to ptr
  %793 = load <4 x i64>, ptr %792, align 8
  store <4 x i64> %793, ptr %791, align 8
  %794 = add nuw nsw i64 %787, 4
  %795 = add nuw nsw i64 %787, 8
  %796 = icmp sgt i64 %795, %398
  br i1 %796, label %797, label %786
797:
  %798 = phi i64 [ 0, %758 ], [ %794, %786 ]
  %799 = and i64 %398, 2
  %800 = icmp eq i64 %799, 0
  br i1 %800, label %809, label %801
801:
  %802 = shl nsw i64 %798, 3
  %803 = add nsw i64 %802, %1271
  %804 = add nsw i64 %802, %776
  %805 = inttoptr i64 %804 to ptr
  %806 = inttoptr i64 %803 to ptr
  %807 = load <2 x i64>, ptr %806, align 8
  store <2 x i64> %807, ptr %805, align 8
  %808 = add nsw i64 %798, 2
  br label %809
809:
  %810 = phi i64 [ %808, %801 ], [ %798, %797 ]
  %811 = and i64 %398, 1
  %812 = icmp eq i64 %811, 0
  br i1 %812, label %820, label %813
813:
  %814 = shl i64 %810, 3
  %815 = add i64 %814, %1271
  %816 = inttoptr i64 %815 to ptr
  %817 = load i64, ptr %816, align 8
  %818 = add i64 %814, %776
  %819 = inttoptr i64 %818 to ptr
  store i64 %817, ptr %819, align 8
  br label %820
820:
  %821 = add nsw i64 %1270, 1
  store i64 %821, ptr %778, align 8
  %822 = icmp slt i64 %655, 0
  br i1 %822, label %1279, label %823
823:
  %824 = phi i64 [ %655, %820 ], [ %1271, %394 ]
  %825 = icmp eq i64 %824, 0
  br i1 %825, label %975, label %826
826:
  br i1 %88, label %827, label %908
827:
  br i1 %68, label %828, label %870
828:
  %829 = phi i64 [ %868, %828 ], [ 0, %827 ]
  %830 = phi i64 [ %867, %828 ], [ -7046029254386353131, %827 ]
  %831 = shl nsw i64 %829, 3
  %832 = add nsw i64 %831, %824
  %833 = inttoptr i64 %832 to ptr
  %834 = load <8 x i32>, ptr %833, align 8
  %835 = add i64 %832, 32
  %836 = inttoptr i64 %835 to ptr
  %837 = load <8 x i32>, ptr %836, align 8
  %838 = add i64 %832, 64
  %839 = inttoptr i64 %838 to ptr
  %840 = load <8 x i32>, ptr %839, align 8
  %841 = add <8 x i32> %834, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %842 = bitcast <8 x i32> %841 to <4 x i64>
  %843 = bitcast <8 x i32> %841 to <4 x i64>
  %844 = and <4 x i64> %843, splat (i64 4294967295)
  %845 = lshr <4 x i64> %842, splat (i64 32)
  %846 = mul nuw <4 x i64> %844, %845
  %847 = add <8 x i32> %837, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %848 = bitcast <8 x i32> %847 to <4 x i64>
  %849 = bitcast <8 x i32> %847 to <4 x i64>
  %850 = and <4 x i64> %849, splat (i64 4294967295)
  %851 = lshr <4 x i64> %848, splat (i64 32)
  %852 = mul nuw <4 x i64> %850, %851
  %853 = add <8 x i32> %840, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %854 = bitcast <8 x i32> %853 to <4 x i64>
  %855 = bitcast <8 x i32> %853 to <4 x i64>
  %856 = and <4 x i64> %855, splat (i64 4294967295)
  %857 = lshr <4 x i64> %854, splat (i64 32)
  %858 = mul nuw <4 x i64> %856, %857
  %859 = add <4 x i64> %852, %846
  %860 = add <4 x i64> %859, %858
  %861 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %860)
  %862 = xor i64 %861, %830
  %863 = zext i64 %862 to i128
  %864 = mul nuw i128 %863, 15485907386658061715
  %865 = lshr i128 %864, 64
  %866 = xor i128 %865, %864
  %867 = trunc i128 %866 to i64
  %868 = add nuw nsw i64 %829, 12
  %869 = icmp slt i64 %868, %67
  br i1 %869, label %828, label %870
870:
  %871 = phi i64 [ -7046029254386353131, %827 ], [ %867, %828 ]
  %872 = add nsw i64 %824, %69
  %873 = inttoptr i64 %872 to ptr
  %874 = load <8 x i32>, ptr %873, align 8
  %875 = add i64 %100, %872
  %876 = inttoptr i64 %875 to ptr
  %877 = load <8 x i32>, ptr %876, align 8
  %878 = add i64 %102, %824
  %879 = inttoptr i64 %878 to ptr
  %880 = load <8 x i32>, ptr %879, align 8
  %881 = add <8 x i32> %874, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %882 = bitcast <8 x i32> %881 to <4 x i64>
  %883 = bitcast <8 x i32> %881 to <4 x i64>
  %884 = and <4 x i64> %883, splat (i64 4294967295)
  %885 = lshr <4 x i64> %882, splat (i64 32)
  %886 = mul nuw <4 x i64> %884, %885
  %887 = add <8 x i32> %877, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %888 = bitcast <8 x i32> %887 to <4 x i64>
  %889 = bitcast <8 x i32> %887 to <4 x i64>
  %890 = and <4 x i64> %889, splat (i64 4294967295)
  %891 = lshr <4 x i64> %888, splat (i64 32)
  %892 = mul nuw <4 x i64> %890, %891
  %893 = add <8 x i32> %880, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %894 = bitcast <8 x i32> %893 to <4 x i64>
  %895 = bitcast <8 x i32> %893 to <4 x i64>
  %896 = and <4 x i64> %895, splat (i64 4294967295)
  %897 = lshr <4 x i64> %894, splat (i64 32)
  %898 = mul nuw <4 x i64> %896, %897
  %899 = add <4 x i64> %892, %886
  %900 = add <4 x i64> %899, %898
  %901 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %900)
  %902 = xor i64 %901, %871
  %903 = zext i64 %902 to i128
  %904 = mul nuw i128 %903, 15485907386658061715
  %905 = lshr i128 %904, 64
  %906 = xor i128 %905, %904
  %907 = trunc i128 %906 to i64
  br label %950
908:
  br i1 %105, label %909, label %926
909:
  %910 = phi i64 [ -7046029254386353131, %908 ], [ %948, %928 ]
  br i1 %66, label %916, label %911
911:
  %912 = add i64 %824, %97
  %913 = inttoptr i64 %912 to ptr
  %914 = load i64, ptr %913, align 8
  %915 = xor i64 %914, %910
  br label %916
916:
  %917 = phi i64 [ %915, %911 ], [ %910, %909 ]
  %918 = lshr i64 %917, 32
  %919 = xor i64 %918, %917
  %920 = mul i64 %919, -2960836687051489901
  %921 = lshr i64 %920, 32
  %922 = xor i64 %921, %920
  %923 = mul i64 %922, -2960836687051489901
  %924 = lshr i64 %923, 32
  %925 = xor i64 %924, %923
  br label %950
926:
  %927 = add i64 %824, 8
  br label %928
928:
  %929 = phi i64 [ -7046029254386353131, %926 ], [ %948, %928 ]
  %930 = phi i64 [ 0, %926 ], [ %933, %928 ]
  %931 = phi i64 [ %96, %926 ], [ %932, %928 ]
  %932 = add nsw i64 %931, -1
  %933 = add nuw nsw i64 %930, 2
  %934 = shl i64 %930, 3
  %935 = add i64 %934, %824
  %936 = inttoptr i64 %935 to ptr
  %937 = load i64, ptr %936, align 8
  %938 = xor i64 %937, -2960836687051489901
  %939 = add i64 %927, %934
  %940 = inttoptr i64 %939 to ptr
  %941 = load i64, ptr %940, align 8
  %942 = xor i64 %941, %929
  %943 = zext i64 %938 to i128
  %944 = zext i64 %942 to i128
  %945 = mul nuw i128 %944, %943
  %946 = lshr i128 %945, 64
  %947 = xor i128 %946, %945
  %948 = trunc i128 %947 to i64
  %949 = icmp sgt i64 %931, 1
  br i1 %949, label %928, label %909
950:
  %951 = phi i64 [ %907, %870 ], [ %925, %916 ]
  %952 = or i64 %951, 4294967296
  %953 = load i64, ptr %103, align 8
  %954 = sub nsw i64 %1270, %112
  %955 = shl i64 %954, 3
  %956 = add i64 %953, %955
  %957 = inttoptr i64 %956 to ptr
  store i64 %952, ptr %957, align 8
  %958 = load i64, ptr %82, align 8
  %959 = add i64 %958, %955
  %960 = inttoptr i64 %959 to ptr
  store i64 %824, ptr %960, align 8
  %961 = and i64 %951, 4294967295
  %962 = mul i64 %961, %1
  %963 = lshr i64 %962, 32
  %964 = mul i64 %963, %2
  %965 = getelementptr i64, ptr %0, i64 %964
  %966 = getelementptr i8, ptr %965, i64 112
  %967 = load i64, ptr %966, align 8
  %968 = sub nsw i64 64, %967
  %969 = lshr i64 %952, %968
  %970 = shl nsw i64 %969, 6
  %971 = getelementptr i8, ptr %965, i64 104
  %972 = load i64, ptr %971, align 8
  %973 = add nsw i64 %970, %972
  %974 = inttoptr i64 %973 to ptr
  tail call void @llvm.prefetch.p0(ptr %974, i32 0, i32 3, i32 1)
  br label %975
975:
  %976 = add nsw i64 %1270, 1
  br label %1253
977:
  %978 = zext i1 %1255 to i8
  br label %979
979:
  %980 = phi i64 [ %117, %1259 ], [ %1254, %977 ], [ %117, %1257 ]
  %981 = phi i8 [ 1, %1259 ], [ %978, %977 ], [ 1, %1257 ]
  %982 = icmp slt i64 %116, 0
  %983 = select i1 %982, i64 %15, i64 0
  %984 = getelementptr i8, ptr %14, i64 %116
  %985 = getelementptr i8, ptr %984, i64 %983
  store i8 %981, ptr %985, align 1
  %986 = add nsw i64 %116, 1
  %987 = icmp slt i64 %116, -1
  %988 = select i1 %987, i64 %9, i64 0
  %989 = getelementptr i64, ptr %8, i64 %986
  %990 = getelementptr i64, ptr %989, i64 %988
  store i64 %980, ptr %990, align 8
  %991 = load i64, ptr %48, align 8
  %992 = icmp slt i64 %986, %991
  %993 = icmp slt i64 %194, 512
  %994 = select i1 %992, i1 %993, i1 false
  br i1 %994, label %115, label %995
995:
  %996 = phi i64 [ %107, %106 ], [ %116, %186 ], [ %986, %979 ]
  %997 = phi i64 [ %112, %106 ], [ %117, %186 ], [ %980, %979 ]
  %998 = load i64, ptr %0, align 8
  %999 = sub nsw i64 %997, %112
  %1000 = icmp slt i64 %999, 1
  br i1 %1000, label %1248, label %1001
1001:
  %1002 = load i64, ptr %103, align 8
  br label %1193
1003:
  %1004 = shl nsw i64 %998, 3
  %1005 = icmp sgt i64 %998, 3
  %1006 = and i64 %998, 2
  %1007 = icmp eq i64 %1006, 0
  %1008 = and i64 %998, 1
  %1009 = icmp eq i64 %1008, 0
  %1010 = tail call i64 @llvm.usub.sat.i64(i64 %998, i64 12)
  %1011 = icmp sgt i64 %1010, 0
  %1012 = shl nsw i64 %1010, 3
  %1013 = sub nsw i64 %998, %1010
  %1014 = add nsw i64 %1013, -4
  %1015 = shl i64 %1014, 2
  %1016 = and i64 %1015, -8
  %1017 = shl i64 %1014, 3
  br label %1238
1018:
  %1019 = xor i64 %1246, -1
  %1020 = getelementptr i32, ptr %10, i64 %1019
  %1021 = load i32, ptr %1020, align 4
  %1022 = icmp slt i64 %1241, 0
  %1023 = select i1 %1022, i64 %11, i64 0
  %1024 = getelementptr i32, ptr %10, i64 %1241
  %1025 = getelementptr i32, ptr %1024, i64 %1023
  store i32 %1021, ptr %1025, align 4
  %1026 = getelementptr i32, ptr %12, i64 %1019
  %1027 = load i32, ptr %1026, align 4
  %1028 = select i1 %1022, i64 %13, i64 0
  br label %1186
1029:
  %1030 = load i64, ptr %103, align 8
  %1031 = add i64 %1030, %1243
  %1032 = inttoptr i64 %1031 to ptr
  %1033 = load i64, ptr %1032, align 8
  %1034 = and i64 %1033, 4294967295
  %1035 = mul i64 %1034, %1
  %1036 = lshr i64 %1035, 32
  %1037 = mul i64 %1036, %2
  %1038 = getelementptr i64, ptr %0, i64 %1037
  %1039 = getelementptr i8, ptr %1038, i64 104
  %1040 = load i64, ptr %1039, align 8
  %1041 = getelementptr i8, ptr %1038, i64 112
  %1042 = load i64, ptr %1041, align 8
  %1043 = getelementptr i8, ptr %1038, i64 80
  %1044 = load i64, ptr %1043, align 8
  %1045 = shl i64 64, %1042
  %1046 = add nsw i64 %1045, -1
  %1047 = sub nsw i64 64, %1042
  %1048 = lshr i64 %1033, %1047
  %1049 = shl nsw i64 %1048, 6
  %1050 = lshr i64 %1033, 32
  %1051 = trunc nuw i64 %1050 to i32
  %1052 = insertelement <8 x i32> poison, i32 %1051, i64 0
  %1053 = shufflevector <8 x i32> %1052, <8 x i32> poison, <8 x i32> zeroinitializer
  %1054 = inttoptr i64 %1246 to ptr
  %1055 = add nuw nsw i64 %1246, %1012
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = add i64 %1055, %1016
  %1058 = inttoptr i64 %1057 to ptr
  %1059 = add i64 %1055, %1017
  %1060 = inttoptr i64 %1059 to ptr
  br label %1061
1061:
  %1062 = phi i64 [ %1049, %1029 ], [ %1171, %1169 ]
  %1063 = add nsw i64 %1062, %1040
  %1064 = inttoptr i64 %1063 to ptr
  %1065 = load <16 x i32>, ptr %1064, align 64
  %1066 = shufflevector <16 x i32> %1065, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1067 = icmp eq <8 x i32> %1066, %1053
  %1068 = bitcast <8 x i1> %1067 to i8
  %1069 = icmp eq i8 %1068, 0
  br i1 %1069, label %1165, label %1070
1070:
  %1071 = zext i8 %1068 to i64
  br label %1072
1072:
  %1073 = phi i64 [ %1163, %1161 ], [ %1071, %1070 ]
  %1074 = tail call i64 @llvm.cttz.i64(i64 %1073, i1 false)
  %1075 = shl nuw nsw i64 %1074, 3
  %1076 = add i64 %1075, %1063
  %1077 = inttoptr i64 %1076 to ptr
  %1078 = load i64, ptr %1077, align 8
  %1079 = and i64 %1078, 4294967295
  %1080 = add nsw i64 %1079, -1
  %1081 = mul nsw i64 %1004, %1080
  %1082 = add nsw i64 %1081, %1044
  br i1 %1005, label %1083, label %1140
1083:
  br i1 %1011, label %1084, label %1117
1084:
  %1085 = phi i64 [ %1114, %1084 ], [ 0, %1083 ]
  %1086 = phi i64 [ %1115, %1084 ], [ 0, %1083 ]
  %1087 = shl nsw i64 %1086, 3
  %1088 = add nsw i64 %1087, %1082
  %1089 = add nuw nsw i64 %1087, %1246
  %1090 = inttoptr i64 %1088 to ptr
  %1091 = load <4 x i64>, ptr %1090, align 8
  %1092 = add i64 %1088, 32
  %1093 = inttoptr i64 %1092 to ptr
  %1094 = load <4 x i64>, ptr %1093, align 8
  %1095 = add i64 %1088, 64
  %1096 = inttoptr i64 %1095 to ptr
  %1097 = load <4 x i64>, ptr %1096, align 8
  %1098 = inttoptr i64 %1089 to ptr
  %1099 = load <4 x i64>, ptr %1098, align 8
  %1100 = add nuw i64 %1089, 32
  %1101 = inttoptr i64 %1100 to ptr
  %1102 = load <4 x i64>, ptr %1101, align 8
  %1103 = add nuw i64 %1089, 64
  %1104 = inttoptr i64 %1103 to ptr
  %1105 = load <4 x i64>, ptr %1104, align 8
  %1106 = icmp ne <4 x i64> %1091, %1099
  %1107 = icmp ne <4 x i64> %1094, %1102
  %1108 = or <4 x i1> %1106, %1107
  %1109 = icmp ne <4 x i64> %1097, %1105
  %1110 = or <4 x i1> %1108, %1109
  %1111 = bitcast <4 x i1> %1110 to i4
  %1112 = icmp ne i4 %1111, 0
  %1113 = zext i1 %1112 to i64
  %1114 = or i64 %1085, %1113
  %1115 = add nuw nsw i64 %1086, 12
  %1116 = icmp slt i64 %1115, %1010
  br i1 %1116, label %1084, label %1117
1117:
  %1118 = phi i64 [ 0, %1083 ], [ %1114, %1084 ]
  %1119 = add nsw i64 %1082, %1012
  %1120 = inttoptr i64 %1119 to ptr
  %1121 = load <4 x i64>, ptr %1120, align 8
  %1122 = add i64 %1119, %1016
  %1123 = inttoptr i64 %1122 to ptr
  %1124 = load <4 x i64>, ptr %1123, align 8
  %1125 = add i64 %1119, %1017
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load <4 x i64>, ptr %1126, align 8
  %1128 = load <4 x i64>, ptr %1056, align 8
  %1129 = load <4 x i64>, ptr %1058, align 8
  %1130 = load <4 x i64>, ptr %1060, align 8
  %1131 = icmp ne <4 x i64> %1121, %1128
  %1132 = icmp ne <4 x i64> %1124, %1129
  %1133 = or <4 x i1> %1131, %1132
  %1134 = icmp ne <4 x i64> %1127, %1130
  %1135 = or <4 x i1> %1133, %1134
  %1136 = bitcast <4 x i1> %1135 to i4
  %1137 = icmp ne i4 %1136, 0
  %1138 = zext i1 %1137 to i64
  %1139 = or i64 %1118, %1138
  br label %1172
1140:
  br i1 %1007, label %1148, label %1141
1141:
  %1142 = inttoptr i64 %1082 to ptr
  %1143 = load <2 x i64>, ptr %1142, align 8
  %1144 = load <2 x i64>, ptr %1054, align 8
  %1145 = icmp ne <2 x i64> %1143, %1144
  %1146 = bitcast <2 x i1> %1145 to i2
  %1147 = zext i2 %1146 to i64
  br label %1148
1148:
  %1149 = phi i64 [ %1147, %1141 ], [ 0, %1140 ]
  %1150 = phi i64 [ 16, %1141 ], [ 0, %1140 ]
  br i1 %1009, label %1172, label %1151
1151:
  %1152 = add i64 %1150, %1082
  %1153 = inttoptr i64 %1152 to ptr
  %1154 = load i64, ptr %1153, align 8
  %1155 = add nuw i64 %1150, %1246
  %1156 = inttoptr i64 %1155 to ptr
  %1157 = load i64, ptr %1156, align 8
  %1158 = icmp ne i64 %1154, %1157
  %1159 = zext i1 %1158 to i64
  %1160 = or i64 %1149, %1159
  br label %1172
1161:
  %1162 = add nsw i64 %1073, -1
  %1163 = and i64 %1162, %1073
  %1164 = icmp eq i64 %1163, 0
  br i1 %1164, label %1165, label %1072
1165:
  %1166 = icmp eq <8 x i32> %1066, zeroinitializer
  %1167 = bitcast <8 x i1> %1166 to i8
  %1168 = icmp eq i8 %1167, 0
  br i1 %1168, label %1169, label %1182
1169:
  %1170 = add nsw i64 %1062, 64
  %1171 = and i64 %1170, %1046
  br label %1061
1172:
  %1173 = phi i64 [ %1139, %1117 ], [ %1160, %1151 ], [ %1149, %1148 ]
  %1174 = icmp eq i64 %1173, 0
  br i1 %1174, label %1175, label %1161
1175:
  %1176 = icmp eq i64 %1079, 0
  br i1 %1176, label %1182, label %1177
1177:
  %1178 = getelementptr i64, ptr %3, i64 %1036
  %1179 = load i64, ptr %1178, align 8
  %1180 = add nsw i64 %1179, %1080
  %1181 = trunc i64 %1180 to i32
  br label %1182
1182:
  %1183 = phi i32 [ %1181, %1177 ], [ -1, %1175 ], [ -1, %1165 ]
  %1184 = icmp slt i64 %1241, 0
  %1185 = select i1 %1184, i64 %11, i64 0
  br label %1186
1186:
  %1187 = phi ptr [ %10, %1182 ], [ %12, %1018 ]
  %1188 = phi i64 [ %1185, %1182 ], [ %1028, %1018 ]
  %1189 = phi i32 [ %1183, %1182 ], [ %1027, %1018 ]
  %1190 = getelementptr i32, ptr %1187, i64 %1241
  %1191 = getelementptr i32, ptr %1190, i64 %1188
  store i32 %1189, ptr %1191, align 4
  %1192 = icmp eq i64 %999, %1240
  br i1 %1192, label %1248, label %1238
1193:
  %1194 = phi i64 [ 0, %1001 ], [ %1195, %1193 ]
  %1195 = add nuw nsw i64 %1194, 1
  %1196 = shl i64 %1194, 3
  %1197 = add i64 %1196, %1002
  %1198 = inttoptr i64 %1197 to ptr
  %1199 = load i64, ptr %1198, align 8
  %1200 = and i64 %1199, 4294967295
  %1201 = mul i64 %1200, %1
  %1202 = lshr i64 %1201, 32
  %1203 = mul i64 %1202, %2
  %1204 = getelementptr i64, ptr %0, i64 %1203
  %1205 = getelementptr i8, ptr %1204, i64 112
  %1206 = load i64, ptr %1205, align 8
  %1207 = sub nsw i64 64, %1206
  %1208 = lshr i64 %1199, %1207
  %1209 = shl nsw i64 %1208, 6
  %1210 = getelementptr i8, ptr %1204, i64 104
  %1211 = load i64, ptr %1210, align 8
  %1212 = add nsw i64 %1209, %1211
  %1213 = inttoptr i64 %1212 to ptr
  %1214 = load <16 x i32>, ptr %1213, align 64
  %1215 = shufflevector <16 x i32> %1214, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1216 = lshr i64 %1199, 32
  %1217 = trunc nuw i64 %1216 to i32
  %1218 = insertelement <8 x i32> poison, i32 %1217, i64 0
  %1219 = shufflevector <8 x i32> %1218, <8 x i32> poison, <8 x i32> zeroinitializer
  %1220 = icmp eq <8 x i32> %1215, %1219
  %1221 = bitcast <8 x i1> %1220 to i8
  %1222 = zext i8 %1221 to i64
  %1223 = tail call i64 @llvm.cttz.i64(i64 %1222, i1 false)
  %1224 = shl nuw nsw i64 %1223, 3
  %1225 = and i64 %1224, 56
  %1226 = add i64 %1225, %1212
  %1227 = inttoptr i64 %1226 to ptr
  %1228 = load i64, ptr %1227, align 8
  %1229 = getelementptr i8, ptr %1204, i64 80
  %1230 = load i64, ptr %1229, align 8
  %1231 = shl i64 %1228, 3
  %1232 = and i64 %1231, 34359738360
  %1233 = add nsw i64 %1232, -8
  %1234 = mul nsw i64 %1233, %998
  %1235 = add nsw i64 %1234, %1230
  %1236 = inttoptr i64 %1235 to ptr
  tail call void @llvm.prefetch.p0(ptr %1236, i32 0, i32 3, i32 1)
  %1237 = icmp eq i64 %999, %1195
  br i1 %1237, label %1003, label %1193
1238:
  %1239 = phi i64 [ 0, %1003 ], [ %1240, %1186 ]
  %1240 = add nuw nsw i64 %1239, 1
  %1241 = add nsw i64 %1239, %112
  %1242 = load i64, ptr %82, align 8
  %1243 = shl i64 %1239, 3
  %1244 = add i64 %1242, %1243
  %1245 = inttoptr i64 %1244 to ptr
  %1246 = load i64, ptr %1245, align 8
  %1247 = icmp slt i64 %1246, 0
  br i1 %1247, label %1018, label %1029
1248:
  %1249 = load i64, ptr %48, align 8
  %1250 = icmp slt i64 %996, %1249
  br i1 %1250, label %106, label %1251
1251:
  %1252 = phi i64 [ %44, %28 ], [ %996, %1248 ]
  store i64 %1252, ptr %26, align 8
  br label %1279
1253:
  %1254 = phi i64 [ %976, %975 ], [ %1270, %1276 ]
  %1255 = phi i1 [ %395, %975 ], [ %1269, %1276 ]
  %1256 = icmp sgt i64 %1272, 1
  br i1 %1256, label %1268, label %977
1257:
  %1258 = xor i1 %61, %196
  br i1 %1258, label %979, label %1259
1259:
  %1260 = srem i64 %195, %40
  %1261 = sub nsw i64 0, %1260
  %1262 = select i1 %196, i64 %1260, i64 %1261
  %1263 = icmp sgt i64 %1262, 0
  %1264 = sdiv i64 %195, %40
  %1265 = zext i1 %1263 to i64
  %1266 = add i64 %1264, %1265
  %1267 = icmp sgt i64 %1266, 0
  br i1 %1267, label %1268, label %979
1268:
  %1269 = phi i1 [ %1255, %1253 ], [ true, %1259 ]
  %1270 = phi i64 [ %1254, %1253 ], [ %117, %1259 ]
  %1271 = phi i64 [ %1274, %1253 ], [ %193, %1259 ]
  %1272 = phi i64 [ %1273, %1253 ], [ %1266, %1259 ]
  %1273 = add nsw i64 %1272, -1
  %1274 = add i64 %1271, %40
  %1275 = load i64, ptr %55, align 8
  br i1 %62, label %197, label %260
1276:
  %1277 = phi i64 [ %259, %231 ], [ %281, %272 ], [ %271, %269 ]
  %1278 = icmp eq i64 %1277, 0
  br i1 %1278, label %1253, label %282
1279:
  %1280 = phi i64 [ -3, %387 ], [ 0, %1251 ], [ -2, %188 ], [ -4, %820 ], [ -4, %701 ], [ -4, %703 ], [ -4, %755 ], [ -3, %332 ], [ -3, %330 ], [ -1, %190 ], [ -1, %115 ]
  ret i64 %1280
}
define noundef i64 @find_depths(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp eq i64 %7, 0
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %5, 1
  %12 = getelementptr i8, ptr %2, i64 8
  br label %13
13:
  %14 = phi i64 [ %60, %59 ], [ %7, %10 ]
  br i1 %11, label %59, label %62
15:
  %16 = phi i64 [ %52, %50 ], [ %67, %62 ]
  %17 = phi i64 [ %53, %50 ], [ %63, %62 ]
  %18 = icmp slt i64 %16, 0
  %19 = select i1 %18, i64 %1, i64 0
  %20 = getelementptr i64, ptr %0, i64 %16
  %21 = getelementptr i64, ptr %20, i64 %19
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 4294967295
  br i1 %23, label %50, label %24
24:
  %25 = load i64, ptr %12, align 8
  %26 = icmp slt i64 %22, %25
  br i1 %26, label %34, label %27
27:
  %28 = phi i64 [ %29, %27 ], [ 0, %24 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = getelementptr i64, ptr %2, i64 %28
  %31 = getelementptr i8, ptr %30, i64 16
  %32 = load i64, ptr %31, align 8
  %33 = icmp slt i64 %22, %32
  br i1 %33, label %34, label %27
34:
  %35 = phi i64 [ 0, %24 ], [ %29, %27 ]
  %36 = getelementptr i64, ptr %4, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %22, %37
  br i1 %38, label %39, label %56
39:
  %40 = icmp slt i64 %22, 0
  %41 = select i1 %40, i64 %7, i64 0
  %42 = getelementptr i32, ptr %6, i64 %22
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = add i32 %44, 1
  %46 = select i1 %18, i64 %7, i64 0
  %47 = getelementptr i32, ptr %6, i64 %16
  %48 = getelementptr i32, ptr %47, i64 %46
  store i32 %45, ptr %48, align 4
  %49 = load i64, ptr %66, align 8
  br label %50
50:
  %51 = phi i64 [ %49, %39 ], [ %16, %15 ]
  %52 = add nsw i64 %51, 1
  store i64 %52, ptr %66, align 8
  %53 = add nsw i64 %17, -1
  %54 = load i64, ptr %69, align 8
  %55 = icmp slt i64 %52, %54
  br i1 %55, label %15, label %56
56:
  %57 = phi i64 [ %63, %62 ], [ %53, %50 ], [ %17, %34 ]
  %58 = icmp eq i64 %5, %65
  br i1 %58, label %59, label %62
59:
  %60 = phi i64 [ %14, %13 ], [ %57, %56 ]
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %72, label %13
62:
  %63 = phi i64 [ %57, %56 ], [ %14, %13 ]
  %64 = phi i64 [ %65, %56 ], [ 0, %13 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = getelementptr i64, ptr %4, i64 %64
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %2, i64 %64
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = load i64, ptr %69, align 8
  %71 = icmp slt i64 %67, %70
  br i1 %71, label %15, label %56
72:
  ret i64 0
}
define i64 @mark_reaching(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)

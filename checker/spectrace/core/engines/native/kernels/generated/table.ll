; made from 2ba72a0a675a4c9c88b671975234bfa333e36e3aa7793755e132615e81c33f51
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @split_groups(ptr readonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = sub i64 %3, %2
  %6 = icmp slt i64 %5, 1
  br i1 %6, label %127, label %7
7:
  %8 = getelementptr i8, ptr %0, i64 96
  %9 = getelementptr i8, ptr %0, i64 104
  br label %10
10:
  %11 = phi i64 [ 0, %7 ], [ %125, %123 ]
  %12 = phi i64 [ %2, %7 ], [ %15, %123 ]
  %13 = phi i64 [ %5, %7 ], [ %14, %123 ]
  %14 = add nsw i64 %13, -1
  %15 = add i64 %12, 1
  %16 = load i64, ptr %8, align 8
  %17 = load i64, ptr %9, align 8
  %18 = add nsw i64 %17, 1
  %19 = shl nsw i64 %12, 6
  %20 = add nsw i64 %16, %19
  %21 = shl nsw i64 %12, 1
  %22 = shl nsw i64 %12, 7
  %23 = add nsw i64 %16, %22
  %24 = inttoptr i64 %23 to ptr
  %25 = load <16 x i32>, ptr %24, align 64
  %26 = shufflevector <16 x i32> %25, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %27 = icmp eq <8 x i32> %26, zeroinitializer
  %28 = bitcast <8 x i1> %27 to i8
  %29 = zext i8 %28 to i64
  %30 = or disjoint i64 %29, 256
  %31 = tail call i64 @llvm.cttz.i64(i64 %30, i1 true)
  %32 = add nsw i64 %23, 64
  %33 = inttoptr i64 %32 to ptr
  %34 = load <16 x i32>, ptr %33, align 64
  %35 = shufflevector <16 x i32> %34, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %36 = icmp eq <8 x i32> %35, zeroinitializer
  %37 = bitcast <8 x i1> %36 to i8
  %38 = zext i8 %37 to i64
  %39 = or disjoint i64 %38, 256
  %40 = tail call i64 @llvm.cttz.i64(i64 %39, i1 true)
  %41 = sub nsw i64 63, %17
  %42 = shl i64 64, %18
  %43 = add nsw i64 %42, -1
  br label %112
44:
  store i64 0, ptr %120, align 8
  %45 = lshr i64 %121, %41
  %46 = sub nsw i64 %45, %21
  %47 = trunc i64 %45 to i1
  %48 = select i1 %47, i64 %113, i64 %114
  %49 = icmp ugt i64 %46, 1
  %50 = icmp eq i64 %48, 8
  %51 = select i1 %49, i1 true, i1 %50
  br i1 %51, label %52, label %98
52:
  %53 = shl nsw i64 %45, 6
  %54 = add nsw i64 %53, %16
  %55 = inttoptr i64 %54 to ptr
  %56 = load <16 x i32>, ptr %55, align 64
  %57 = shufflevector <16 x i32> %56, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %58 = icmp eq <8 x i32> %57, zeroinitializer
  %59 = bitcast <8 x i1> %58 to i8
  %60 = icmp eq i8 %59, 0
  br i1 %60, label %61, label %74
61:
  %62 = phi i64 [ %70, %61 ], [ 0, %52 ]
  %63 = phi i64 [ %65, %61 ], [ %53, %52 ]
  %64 = add nsw i64 %63, 64
  %65 = and i64 %64, %43
  %66 = add nsw i64 %65, %16
  %67 = inttoptr i64 %66 to ptr
  %68 = load <16 x i32>, ptr %67, align 64
  %69 = shufflevector <16 x i32> %68, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %70 = add nuw nsw i64 %62, 1
  %71 = icmp eq <8 x i32> %69, zeroinitializer
  %72 = bitcast <8 x i1> %71 to i8
  %73 = icmp eq i8 %72, 0
  br i1 %73, label %61, label %74
74:
  %75 = phi i64 [ %54, %52 ], [ %66, %61 ]
  %76 = phi i64 [ 0, %52 ], [ %70, %61 ]
  %77 = phi i8 [ %59, %52 ], [ %72, %61 ]
  %78 = tail call i8 @llvm.cttz.i8(i8 %77, i1 true)
  %79 = shl nuw nsw i8 %78, 3
  %80 = zext nneg i8 %79 to i64
  %81 = add i64 %75, %80
  %82 = inttoptr i64 %81 to ptr
  store i64 %121, ptr %82, align 8
  %83 = tail call i64 @llvm.smax.i64(i64 %76, i64 %115)
  %84 = load <16 x i32>, ptr %24, align 64
  %85 = shufflevector <16 x i32> %84, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %86 = icmp eq <8 x i32> %85, zeroinitializer
  %87 = bitcast <8 x i1> %86 to i8
  %88 = zext i8 %87 to i64
  %89 = or disjoint i64 %88, 256
  %90 = tail call i64 @llvm.cttz.i64(i64 %89, i1 true)
  %91 = load <16 x i32>, ptr %33, align 64
  %92 = shufflevector <16 x i32> %91, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %93 = icmp eq <8 x i32> %92, zeroinitializer
  %94 = bitcast <8 x i1> %93 to i8
  %95 = zext i8 %94 to i64
  %96 = or disjoint i64 %95, 256
  %97 = tail call i64 @llvm.cttz.i64(i64 %96, i1 true)
  br label %107
98:
  %99 = shl nuw nsw i64 %46, 6
  %100 = add nsw i64 %99, %23
  %101 = shl i64 %48, 3
  %102 = add i64 %100, %101
  %103 = inttoptr i64 %102 to ptr
  store i64 %121, ptr %103, align 8
  %104 = add nsw i64 %46, %113
  %105 = add i64 %114, 1
  %106 = sub i64 %105, %46
  br label %107
107:
  %108 = phi i64 [ %83, %74 ], [ %115, %98 ]
  %109 = phi i64 [ %90, %74 ], [ %106, %98 ]
  %110 = phi i64 [ %97, %74 ], [ %104, %98 ]
  %111 = icmp eq i64 %117, 8
  br i1 %111, label %123, label %112
112:
  %113 = phi i64 [ %40, %10 ], [ %110, %107 ]
  %114 = phi i64 [ %31, %10 ], [ %109, %107 ]
  %115 = phi i64 [ 0, %10 ], [ %108, %107 ]
  %116 = phi i64 [ 0, %10 ], [ %117, %107 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 3
  %119 = add i64 %20, %118
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %123, label %44
123:
  %124 = phi i64 [ %108, %107 ], [ %115, %112 ]
  %125 = tail call i64 @llvm.smax.i64(i64 %124, i64 %11)
  %126 = icmp sgt i64 %13, 1
  br i1 %126, label %10, label %127
127:
  %128 = phi i64 [ 0, %4 ], [ %125, %123 ]
  ret i64 %128
}
define i64 @double_table(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 96
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 104
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %0, i64 152
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 1
  %13 = add nsw i64 %12, 2
  %14 = tail call i64 @llvm.smin.i64(i64 %13, i64 %2)
  %15 = shl nsw i64 %14, 3
  %16 = icmp sgt i64 %15, %4
  br i1 %16, label %207, label %17
17:
  %18 = icmp sgt i64 %14, 0
  %19 = select i1 %18, i64 %15, i64 0
  %20 = icmp sgt i64 %19, 0
  br i1 %20, label %77, label %21
21:
  %22 = sub i64 %14, %2
  %23 = icmp slt i64 %22, 0
  br i1 %23, label %26, label %24
24:
  %25 = add nsw i64 %9, 1
  br label %32
26:
  %27 = sub nsw i64 0, %22
  %28 = add nsw i64 %9, 1
  %29 = sub nsw i64 63, %9
  %30 = shl i64 64, %28
  %31 = add nsw i64 %30, -1
  br label %87
32:
  %33 = phi i64 [ %25, %24 ], [ %28, %194 ]
  %34 = phi i64 [ 0, %24 ], [ %196, %194 ]
  br i1 %20, label %35, label %72
35:
  %36 = sub nsw i64 63, %9
  %37 = shl i64 64, %33
  %38 = add nsw i64 %37, -1
  br label %198
39:
  %40 = lshr i64 %205, %36
  %41 = shl nsw i64 %40, 6
  %42 = add nsw i64 %41, %7
  %43 = inttoptr i64 %42 to ptr
  %44 = load <16 x i32>, ptr %43, align 64
  %45 = shufflevector <16 x i32> %44, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %46 = icmp eq <8 x i32> %45, zeroinitializer
  %47 = bitcast <8 x i1> %46 to i8
  %48 = icmp eq i8 %47, 0
  br i1 %48, label %49, label %62
49:
  %50 = phi i64 [ %58, %49 ], [ 0, %39 ]
  %51 = phi i64 [ %53, %49 ], [ %41, %39 ]
  %52 = add nsw i64 %51, 64
  %53 = and i64 %52, %38
  %54 = add nsw i64 %53, %7
  %55 = inttoptr i64 %54 to ptr
  %56 = load <16 x i32>, ptr %55, align 64
  %57 = shufflevector <16 x i32> %56, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %58 = add nuw nsw i64 %50, 1
  %59 = icmp eq <8 x i32> %57, zeroinitializer
  %60 = bitcast <8 x i1> %59 to i8
  %61 = icmp eq i8 %60, 0
  br i1 %61, label %49, label %62
62:
  %63 = phi i64 [ %42, %39 ], [ %54, %49 ]
  %64 = phi i64 [ 0, %39 ], [ %58, %49 ]
  %65 = phi i8 [ %47, %39 ], [ %60, %49 ]
  %66 = tail call i8 @llvm.cttz.i8(i8 %65, i1 true)
  %67 = shl nuw nsw i8 %66, 3
  %68 = zext nneg i8 %67 to i64
  %69 = add i64 %63, %68
  %70 = inttoptr i64 %69 to ptr
  store i64 %205, ptr %70, align 8
  %71 = tail call i64 @llvm.smax.i64(i64 %64, i64 %199)
  br label %74
72:
  %73 = phi i64 [ %34, %32 ], [ %75, %74 ]
  store i64 %33, ptr %8, align 8
  store i64 %73, ptr %10, align 8
  br label %207
74:
  %75 = phi i64 [ %71, %62 ], [ %199, %198 ]
  %76 = icmp eq i64 %201, %19
  br i1 %76, label %72, label %198
77:
  %78 = phi i64 [ %79, %77 ], [ 0, %17 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %7
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %80, %3
  %85 = inttoptr i64 %84 to ptr
  store i64 %83, ptr %85, align 8
  store i64 0, ptr %82, align 8
  %86 = icmp eq i64 %79, %19
  br i1 %86, label %21, label %77
87:
  %88 = phi i64 [ %2, %26 ], [ %91, %194 ]
  %89 = phi i64 [ 0, %26 ], [ %196, %194 ]
  %90 = phi i64 [ %27, %26 ], [ %92, %194 ]
  %91 = add i64 %88, -1
  %92 = add nsw i64 %90, -1
  %93 = shl nsw i64 %91, 6
  %94 = add nsw i64 %93, %7
  %95 = shl nsw i64 %91, 1
  %96 = shl nsw i64 %91, 7
  %97 = add nsw i64 %96, %7
  %98 = inttoptr i64 %97 to ptr
  %99 = load <16 x i32>, ptr %98, align 64
  %100 = shufflevector <16 x i32> %99, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %101 = icmp eq <8 x i32> %100, zeroinitializer
  %102 = bitcast <8 x i1> %101 to i8
  %103 = zext i8 %102 to i64
  %104 = or disjoint i64 %103, 256
  %105 = tail call i64 @llvm.cttz.i64(i64 %104, i1 true)
  %106 = add nsw i64 %97, 64
  %107 = inttoptr i64 %106 to ptr
  %108 = load <16 x i32>, ptr %107, align 64
  %109 = shufflevector <16 x i32> %108, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %110 = icmp eq <8 x i32> %109, zeroinitializer
  %111 = bitcast <8 x i1> %110 to i8
  %112 = zext i8 %111 to i64
  %113 = or disjoint i64 %112, 256
  %114 = tail call i64 @llvm.cttz.i64(i64 %113, i1 true)
  br label %183
115:
  store i64 0, ptr %191, align 8
  %116 = lshr i64 %192, %29
  %117 = sub nsw i64 %116, %95
  %118 = trunc i64 %116 to i1
  %119 = select i1 %118, i64 %184, i64 %185
  %120 = icmp ugt i64 %117, 1
  %121 = icmp eq i64 %119, 8
  %122 = select i1 %120, i1 true, i1 %121
  br i1 %122, label %123, label %169
123:
  %124 = shl nsw i64 %116, 6
  %125 = add nsw i64 %124, %7
  %126 = inttoptr i64 %125 to ptr
  %127 = load <16 x i32>, ptr %126, align 64
  %128 = shufflevector <16 x i32> %127, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %129 = icmp eq <8 x i32> %128, zeroinitializer
  %130 = bitcast <8 x i1> %129 to i8
  %131 = icmp eq i8 %130, 0
  br i1 %131, label %132, label %145
132:
  %133 = phi i64 [ %141, %132 ], [ 0, %123 ]
  %134 = phi i64 [ %136, %132 ], [ %124, %123 ]
  %135 = add nsw i64 %134, 64
  %136 = and i64 %135, %31
  %137 = add nsw i64 %136, %7
  %138 = inttoptr i64 %137 to ptr
  %139 = load <16 x i32>, ptr %138, align 64
  %140 = shufflevector <16 x i32> %139, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %141 = add nuw nsw i64 %133, 1
  %142 = icmp eq <8 x i32> %140, zeroinitializer
  %143 = bitcast <8 x i1> %142 to i8
  %144 = icmp eq i8 %143, 0
  br i1 %144, label %132, label %145
145:
  %146 = phi i64 [ %125, %123 ], [ %137, %132 ]
  %147 = phi i64 [ 0, %123 ], [ %141, %132 ]
  %148 = phi i8 [ %130, %123 ], [ %143, %132 ]
  %149 = tail call i8 @llvm.cttz.i8(i8 %148, i1 true)
  %150 = shl nuw nsw i8 %149, 3
  %151 = zext nneg i8 %150 to i64
  %152 = add i64 %146, %151
  %153 = inttoptr i64 %152 to ptr
  store i64 %192, ptr %153, align 8
  %154 = tail call i64 @llvm.smax.i64(i64 %147, i64 %186)
  %155 = load <16 x i32>, ptr %98, align 64
  %156 = shufflevector <16 x i32> %155, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %157 = icmp eq <8 x i32> %156, zeroinitializer
  %158 = bitcast <8 x i1> %157 to i8
  %159 = zext i8 %158 to i64
  %160 = or disjoint i64 %159, 256
  %161 = tail call i64 @llvm.cttz.i64(i64 %160, i1 true)
  %162 = load <16 x i32>, ptr %107, align 64
  %163 = shufflevector <16 x i32> %162, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %164 = icmp eq <8 x i32> %163, zeroinitializer
  %165 = bitcast <8 x i1> %164 to i8
  %166 = zext i8 %165 to i64
  %167 = or disjoint i64 %166, 256
  %168 = tail call i64 @llvm.cttz.i64(i64 %167, i1 true)
  br label %178
169:
  %170 = shl nuw nsw i64 %117, 6
  %171 = add nsw i64 %170, %97
  %172 = shl i64 %119, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  store i64 %192, ptr %174, align 8
  %175 = add nsw i64 %117, %184
  %176 = add i64 %185, 1
  %177 = sub i64 %176, %117
  br label %178
178:
  %179 = phi i64 [ %154, %145 ], [ %186, %169 ]
  %180 = phi i64 [ %161, %145 ], [ %177, %169 ]
  %181 = phi i64 [ %168, %145 ], [ %175, %169 ]
  %182 = icmp eq i64 %188, 8
  br i1 %182, label %194, label %183
183:
  %184 = phi i64 [ %114, %87 ], [ %181, %178 ]
  %185 = phi i64 [ %105, %87 ], [ %180, %178 ]
  %186 = phi i64 [ 0, %87 ], [ %179, %178 ]
  %187 = phi i64 [ 0, %87 ], [ %188, %178 ]
  %188 = add nuw nsw i64 %187, 1
  %189 = shl i64 %187, 3
  %190 = add i64 %94, %189
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = icmp eq i64 %192, 0
  br i1 %193, label %194, label %115
194:
  %195 = phi i64 [ %179, %178 ], [ %186, %183 ]
  %196 = tail call i64 @llvm.smax.i64(i64 %195, i64 %89)
  %197 = icmp sgt i64 %90, 1
  br i1 %197, label %87, label %32
198:
  %199 = phi i64 [ %34, %35 ], [ %75, %74 ]
  %200 = phi i64 [ 0, %35 ], [ %201, %74 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = add i64 %202, %3
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %74, label %39
207:
  %208 = phi i64 [ 0, %72 ], [ %15, %5 ]
  ret i64 %208
}
declare i64 @llvm.smax.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
